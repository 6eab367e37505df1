namespace Interview.Judge.Tests;

/// <summary>A failing run shows the fact that decides it.</summary>
public sealed class RunDetailTests
{
    private const string SharedToken = """
        def run_locked(lock, job):
            token = "mine"
            if not lock.set(token, ttl=30, if_absent=True):
                return False
            try:
                job()
            finally:
                lock.delete_if(token)
            return True
        """;

    private const string StoreCheck = """
        from interview import atomic

        class Store:
            def __init__(self):
                self._rows = []
                self._calls = 0

            @atomic
            def add(self, row):
                self._rows.append(row)
                self._calls += 1

        def check():
            store = Store()
            save(store, "a")
            save(store, "b")
            assert False, "Wrong."
        """;

    private const string Save = "def save(store, row):\n    unused = row * 2\n    store.add(row)\n    store.add(1)";

    [Fact]
    public void An_expiry_is_a_step_between_the_two_acquisitions()
    {
        var run = Judge("lock-release", SharedToken).Run;

        var steps = run.Where(step => step.Did.Contains("expires", StringComparison.Ordinal)
            || step.Did.StartsWith("Gets `True`", StringComparison.Ordinal));
        Assert.Equal([false, true, false], steps.Select(step => step.IsEvent));
        Assert.Equal(["Redis.value = 'mine'", "Redis.ttl = 30"], Format(run[^1].Fields));
        Assert.Equal(["token = 'mine'"], Format(run[^1].Locals));
    }

    [Fact]
    public void A_mistake_that_fails_in_a_different_call_is_not_named() => Assert.Null(
        Bank.Exercises["lock-release"]
            .GetMistake(Judge("lock-release", SharedToken), TestContext.Current.CancellationToken));

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public void A_deadlock_between_other_methods_is_not_named()
    {
        var exercise = Bank.Exercises["transfer"];
        var code = exercise.Solutions[0].Code.Replace("sorted(accounts)", "list(accounts)", StringComparison.Ordinal);

        var judgment = Judge("transfer", code);

        Assert.Equal(Verdict.Stuck, judgment.Verdict);
        Assert.Null(exercise.GetMistake(judgment, TestContext.Current.CancellationToken));
    }

    [Fact]
    public void Comparing_timestamps_fails_on_ordinary_addresses()
    {
        var judgment = Judge("newest-wins", Bank.Exercises["newest-wins"].Mistakes[0].Code);

        Assert.Contains("Elm Street", judgment.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Overlapping_loads_each_have_a_step_under_different_locks()
    {
        var code = Bank.Exercises["single-flight"].Mistakes
            .Single(mistake => mistake.Title == "Drop the key's lock when you're done").Code;

        var run = Judge("single-flight", code).Run;

        var loads = run.Where(step => step.Told.Contains("calls `self.load(key)`", StringComparison.Ordinal));
        var locks = loads.TakeLast(2).Select(load => run.Last(step =>
            step.Thread == load.Thread && step.Told.Contains("takes `", StringComparison.Ordinal)));
        Assert.Equal(["(Lock 1).", "(Lock 2)."], locks.Select(step => step.Told[^9..]).Order(StringComparer.Ordinal));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void A_wrong_sweep_names_the_user_and_earlier_calls_are_folded()
    {
        var exercise = Bank.Exercises["sliding-window"];
        var code = exercise.Solutions[0].Code.Replace("[-1]", "[0]", StringComparison.Ordinal);

        var judgment = Judge("sliding-window", code);

        var details = judgment.Run.SelectMany(step => step.Details.Prepend(step));
        Assert.Contains(details, step => step.Did.StartsWith("Deletes `self.logs['", StringComparison.Ordinal));
        Assert.Contains(judgment.Run, step => step.Did.EndsWith("')` returns `True`", StringComparison.Ordinal));
        Assert.Single(judgment.Run, step => step.Told.Contains(" enters `", StringComparison.Ordinal));
        Assert.Null(exercise.GetMistake(judgment, TestContext.Current.CancellationToken));
    }

    [Fact]
    public void The_last_call_stays_open_and_keeps_locals_that_are_never_read()
    {
        var run = Judging.Judge(Save, StoreCheck).Run;

        Assert.Equal(
            ["Calls `save(store, 'a')`", "Calls `store.add(row)`", "Calls `store.add(1)`", "Wrong."],
            run.Select(step => step.Did));
        Assert.Equal([2, 0, 0, 0], run.Select(step => step.Details.Length));
        Assert.Equal(["row = 'b'", "unused = 'bb'"], Format(run[2].Locals));
        Assert.Empty(run[^1].Locals);
    }

    [Theory]
    [InlineData("", "Store.rows Store.calls")]
    [InlineData("_shown = '_rows'", "Store.rows")]
    [InlineData("_shown = ''", "")]
    public void A_check_can_list_the_state_to_show(string declaration, string expected)
    {
        var check = StoreCheck.Replace("class Store:", $"class Store:\n    {declaration}", StringComparison.Ordinal);

        var fields = Judging.Judge(Save, check).Run[^1].Fields;

        Assert.Equal(expected, string.Join(' ', fields.Select(field => field.Name)));
    }

    [Theory]
    [InlineData("time.monotonic()", true)]
    [InlineData("datetime.now().timestamp()", true)]
    [InlineData("5.0", false)]
    public void Reading_the_system_clock_is_pointed_out(string now, bool hasAdvice)
    {
        var code = "import time\nfrom datetime import datetime\n" + Bank.Exercises["token-bucket"].Solutions[0].Code
            .Replace("self.clock.now()", now, StringComparison.Ordinal)
            .Replace("clock.now()", now, StringComparison.Ordinal);

        var judgment = Judge("token-bucket", code);

        Judging.Expect(Verdict.Broken, judgment);
        Assert.Equal(hasAdvice, judgment.Advice.Contains("reads the system clock", StringComparison.Ordinal));
    }

    [Fact]
    public void Printing_is_shown_and_changes_neither_the_states_nor_the_named_mistake()
    {
        var silent = Judge("lock-release", SharedToken);
        var code = SharedToken.Replace("job()", "print(token, [1], sep='='); job()", StringComparison.Ordinal);

        var printing = Judge("lock-release", code);

        Assert.Contains(printing.Run, step => step.Did == "Prints `mine=[1]`");
        Assert.Equal(silent.States, printing.States);
        Assert.True(printing.FailsLike(silent));
    }

    [Fact]
    public void Printed_output_is_bounded_and_has_no_control_characters()
    {
        var code = Judging.Checking("for i in range(5000):\n    print(chr(27) + 'x' * 1000)\nassert False");

        var run = Judging.Judge(code).Run;

        Assert.Equal(100, run.Count(step => step.Did == $"Prints `{new string('x', 198)}…`"));
        Assert.StartsWith("Prints more", run[^2].Did, StringComparison.Ordinal);
    }

    [Fact]
    public void Code_that_the_check_calls_atomically_still_has_steps()
    {
        var check = StoreCheck.Replace("def check", "@atomic\ndef check", StringComparison.Ordinal);

        Assert.Equal(
            Judging.Judge(Save, StoreCheck).Run.Take(3).Select(step => step.Told),
            Judging.Judge(Save, check).Run.Take(3).Select(step => step.Told));
    }

    private static Judgment Judge(string exercise, string code) =>
        Bank.Exercises[exercise].Judge(code, TestContext.Current.CancellationToken);

    private static IEnumerable<string> Format(IEnumerable<Field> fields) =>
        fields.Select(field => $"{field.Name} = {field.Value}");
}
