namespace Interview.Judge.Tests;

public sealed class LinearizabilityTests
{
    private const string Driver = """
        from linearizability import Driver

        UP, DOWN, READ = ("up",), ("down",), ("read",)

        class CounterDriver(Driver):
            def perform(self, call):
                return {"up": up, "down": down, "read": read}[call[0]]()

            def predict(self, count, call):
                if call == READ:
                    return count, f"returns {count}"
                count += 1 if call == UP else -1
                return (count, "returns None") if count >= 0 else None
        """;

    private const string Counter = """
        import queue
        items = queue.Queue()
        def up(): items.put(None)
        def down(): items.get()
        def read(): return items.qsize()
        """;

    [Theory]
    [InlineData("", "explore(UP, DOWN, READ)")]
    [InlineData("def read(): return 0", "race(UP, READ, real_time=False)")]
    public void Outcomes_that_a_valid_order_explains_hold(string change, string calls) =>
        Judging.Expect(Verdict.Holds, Judge(change, calls));

    [Theory]
    [InlineData("def read(): return 0", "run(UP, READ)", "read() returns 0, but correct code returns 1.")]
    [InlineData("def read(): return 0", "race(UP, READ)",
        "On Thread 2, read() returns 0, but correct code returns 1. On Thread 1, up() ")]
    [InlineData("def down(): pass", "race(UP, DOWN)", "One of these calls should have waited")]
    [InlineData("def read(): return items.qsize() % 4", "explore(UP, READ)", "but correct code returns")]
    public void A_wrong_outcome_is_explained(string change, string calls, string message)
    {
        var judgment = Judge(change, calls);

        Judging.Expect(Verdict.Broken, judgment);
        Assert.Contains(message, judgment.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_solution_cannot_use_the_driver() => Assert.Contains(
        "Only the check can use it.",
        Judge("import linearizability\ndef read(): return linearizability.Driver(0)", "run(READ)").Message,
        StringComparison.Ordinal);

    private static Judgment Judge(string change, string calls) =>
        Judging.Judge($"{Counter}\n{change}", $"{Driver}\n{Judging.Checking($"CounterDriver(0).{calls}")}");
}
