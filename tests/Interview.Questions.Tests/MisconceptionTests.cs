using Interview.Questions.Kinds;

namespace Interview.Questions.Tests;

/// <summary>Misconceptions have names that questions share.</summary>
public sealed class MisconceptionTests
{
    private const string Register = """
        replication:
          Sets can miss: Two sets of `W` and `R` replicas out of `N` share one where W + R > N.
          A quorum is every replica: It is any set that is large enough.
        """;

    private static readonly string Question = Samples.SingleChoice
        .Replace("sets can miss. With `W + R > N` they cannot.", "Sets can miss.")
        .Replace("a quorum is every replica.", "A quorum is every replica.");

    [Fact]
    public void A_question_says_its_own_words_and_else_those_of_the_register()
    {
        using var folder = Folder(Register, Question);
        var bank = folder.Load();

        Assert.Empty(bank.Faults);
        var wrong = ((ChoiceQuestion)bank.Questions.Single()).Options.Where(option => !option.IsRight).ToList();
        Assert.Equal("Two sets of W and R replicas out of N share one where W + R > N.", wrong[0].Feedback!.Plain);
        Assert.Equal("It is any set that is large enough.", wrong[1].Feedback!.Plain);
        Assert.Equal(("Sets can miss", "replication"), (bank.Misconceptions[0].Name, bank.Misconceptions[0].Subject));
    }

    [Theory]
    [InlineData("  Sets can miss:", "  Other sets can miss:", "misconceptions.yaml:2: No question tests for the misc")]
    [InlineData("  Sets can miss:", "  sets can miss:", "misconceptions.yaml:2: \"sets can miss\" isn't a valid name.")]
    [InlineData("  A quorum is every replica: It is any set that is large enough.", "  A quorum is every replica:",
        "misconceptions.yaml:3: \"A quorum is every replica\" has no explanation.")]
    [InlineData("  A quorum is every replica:", "other:\n  SETS CAN MISS:",
        "misconceptions.yaml:4: The misconception \"SETS CAN MISS\" appears twice.")]
    public void What_is_wrong_with_the_register_is_said_with_its_line(string good, string bad, string fault)
    {
        using var folder = Folder(Register.Replace(good, bad), Question);

        Assert.StartsWith(fault, folder.Load().Faults[0].ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_name_that_the_register_lacks_is_a_fault_of_the_question()
    {
        using var folder = Folder(Register, Question.Replace("Sets can miss.", "Sets may miss. They cannot."));

        Assert.Contains(
            "questions/replication/overlap.md:15: The misconception \"Sets may miss\" is unknown. "
            + "Choose one from misconceptions.yaml, or add it there.",
            folder.Load().Faults.Select(fault => fault.ToString()));
    }

    private static ContentFolder Folder(string register, string question) => new ContentFolder()
        .Write("misconceptions.yaml", register)
        .Write("questions/replication/overlap.md", question);
}
