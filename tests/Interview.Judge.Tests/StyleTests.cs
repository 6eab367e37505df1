using Interview.Judge.Searching;

namespace Interview.Judge.Tests;

/// <summary>Solutions that were written from the tasks alone; see Styles/README.md.</summary>
[Trait("Category", "Slow")]
public sealed class StyleTests
{
    public static TheoryData<string> Names => [.. Bank.Exercises.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Two_right_solutions_hold_and_two_wrong_ones_do_not(string name)
    {
        var solutions = Bank.Listings($"Styles/{name}.md");

        Assert.Equal(["Right", "Right", "Wrong", "Wrong"], solutions.Select(each => each.Title.Split(':')[0]));
        Assert.All(solutions, solution =>
        {
            var judgment = Judging.Judge(solution.Code, Bank.Exercises[name].Exercise, Limits.Standard);
            var isRight = solution.Title.StartsWith("Right", StringComparison.Ordinal);
            Assert.True(
                isRight ? judgment.Verdict is Verdict.Holds : judgment.Verdict is > Verdict.Holds and < Verdict.Unknown,
                $"{solution.Title}: {judgment.Verdict}. {judgment.Message}");
        });
    }

    [Theory]
    [InlineData("lock-release", "checks the owner and deletes in two calls", "Check the token, then delete")]
    [InlineData("blocking-queue", "one condition, and notify can wake the wrong side", "One condition, one")]
    [InlineData("blocking-queue", "sets the event outside the lock", null)]
    public void A_mistake_is_named_only_for_code_that_fails_in_its_way(string name, string solution, string? mistake)
    {
        var exercise = Bank.Exercises[name];
        var code = Bank.Listings($"Styles/{name}.md")
            .Single(each => each.Title.Contains(solution, StringComparison.Ordinal)).Code;

        var cancel = TestContext.Current.CancellationToken;
        var named = exercise.GetMistake(exercise.Judge(code, cancel), cancel);

        Assert.Equal(mistake, named?.Title[..(mistake?.Length ?? named.Title.Length)]);
    }
}
