using Interview.Questions.Checking;
using Interview.Questions.Kinds;

namespace Interview.Questions.Tests.Checking;

/// <summary>Questions whose options each have a <c>run</c> block.</summary>
public sealed class OptionRunTests
{
    // Any two of three replicas share one, and all three share three.
    private const string Quorums = "scenario: quorum?n=3&w=2&r=2\nrun: { headline: 'They share {overlap}.' }";

    private const string One = """
        - [x] They share 1.
          ```run
          always: overlap = 1
          ```
        """;

    private const string Three = """
        - [ ] They share 3.
          > Misconception: sets can miss. They wait for only two.
          ```run
          always: overlap = 3
          true-with: { w: 3, r: 3 }
          ```
        """;

    private const string Histories = """
        - [x] The old value returns.
          ```run
          with:
            history: |
              A 0..10 write x 1
              B 20..30 read x -> 0
          ```
        - [ ] The read overlaps the write.
          > Misconception: sets can miss. It can come first.
          ```run
          with: { history: A 0..25 write x 1; B 20..30 read x -> 0 }
          ```
        """;

    private const string Checker = "run: { model: linearizability, symptom: not linearizable }";

    [Theory, InlineData(One, Three), InlineData(Three, One)]
    public void An_entry_moves_with_its_option_and_is_not_shown(string first, string second)
    {
        var question = Samples.Read(Write(Quorums, $"{first}\n{second}"));

        Assert.Empty(AnswerProof.Lint(question));
        Assert.True(Coverage.IsProved(question));
        var texts = ((ChoiceQuestion)question).Options.Select(option => option.Text.Html);
        Assert.Equal(["They share 1.", "They share 3."], texts.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_headline_has_to_state_the_figure_of_the_correct_prediction()
    {
        var keys = Quorums.Replace("They share {overlap}.", "R is {overlap + 1}.", StringComparison.Ordinal);

        var fault = Assert.Single(AnswerProof.Lint(Samples.Read(Write(keys, $"{One}\n{Three}"))));

        Assert.Equal(("The headline doesn't show the answer.", "Put \"1\" into it."), (fault.Problem, fault.Advice));
    }

    [Fact]
    public void Without_a_run_the_block_is_code_in_the_option()
    {
        var question = (ChoiceQuestion)Samples.Read(Write("tags: [quorum]", $"{One}\n{Three}"));

        Assert.Contains("always: overlap = 1", question.Options[0].Text.Plain, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{ w: 3, r: 3 }", "{ w: 3 }", "The settings in true-with don't make option 2 true.")]
    [InlineData("overlap = 1", "overlap = 2", "option 1 is correct, but in the run, it's wrong")]
    [InlineData("overlap = 1", "overlaps = 1", "uses none of the run's results")]
    public void A_refutation_names_the_line_of_its_entry(string good, string bad, string problem)
    {
        var text = Write(Quorums, $"{One}\n{Three}");

        var fault = Assert.Single(AnswerProof.Lint(Samples.Read(text.Replace(good, bad, StringComparison.Ordinal))));

        Assert.Contains(problem, fault.Problem, StringComparison.Ordinal);
        Assert.Equal(FindLine(text, good), fault.Line);
    }

    [Theory]
    [InlineData("always: overlap = 3", "allways: overlap = 3", "The key \"allways\" is unknown.")]
    [InlineData("always: overlap = 3", "with: { n: 4 }", "Only a prediction can have true-with.")]
    [InlineData("run: { ", "run: { options: [{ tab: A }, { tab: B }], ", "The run lists options, and")]
    [InlineData("run: { ", "run: { model: paxos, ", "The model is unknown.")]
    [InlineData("run: { ", "run: { names: { S1: [A, B] }, ", "A name isn't a pair of texts.")]
    public void A_malformed_entry_is_reported(string good, string bad, string problem)
    {
        var faults = Samples.FaultsOf(Write(Quorums, $"{One}\n{Three}"), "replication/overlap", good, bad);

        Assert.Contains(faults, fault => fault.Problem.StartsWith(problem, StringComparison.Ordinal));
    }

    [Fact]
    public void A_number_that_an_older_list_does_not_confirm_costs_only_the_badge()
    {
        var keys = Quorums.Replace(
            "run: { ",
            "run: { options: [{ tab: A, always: overlap = 1 }, { tab: B, always: overlap = 3 }], ",
            StringComparison.Ordinal);
        const string Wrong = "- [ ] All.\n  > Misconception: sets can miss. They wait for only two.";

        var confirmed = Samples.Read(Write(keys, $"- [x] They share 1.\n{Wrong}"));
        var unconfirmed = Samples.Read(Write(keys, $"- [x] They share 7.\n{Wrong}"));

        Assert.True(Coverage.IsProved(confirmed));
        Assert.False(Coverage.IsProved(unconfirmed));
        Assert.Empty(AnswerProof.Lint(unconfirmed));
    }

    [Theory]
    [InlineData("s", "seconds", true)]
    [InlineData("s", "ms", false)]
    [InlineData("ms", "seconds", false)]
    [InlineData("%", "s", false)]
    public void A_numeric_key_needs_the_unit_of_its_headline(string keyUnit, string headlineUnit, bool isProved)
    {
        var keys = $$"""
            answer: 17 {{keyUnit}}
            scenario: lease-and-fence?pause-start=2&pause=15
            run: { answer: a_writes, headline: "A writes after {a_writes} {{headlineUnit}}." }
            """;

        var question = Samples.Read(Write(keys, "").Replace("single-choice", "numeric", StringComparison.Ordinal));

        Assert.Equal(isProved, Coverage.IsProved(question));
        Assert.Equal(isProved, AnswerProof.Lint(question).IsEmpty);
    }

    [Fact]
    public void The_history_checker_decides_between_reports() =>
        Assert.True(Coverage.IsProved(Samples.Read(Write(Checker, Histories))));

    [Theory]
    [InlineData("B 20..30 read x -> 0\n", "B 20..30 peek x -> 0\n", "expected")]
    [InlineData("A 0..25 write x 1", "A 0..25 write y 1", "the same key")]
    [InlineData("A 0..25 write x 1", "A 0..25 add x 1", "only reads and writes")]
    public void An_invalid_history_is_reported_on_its_line(string good, string bad, string problem)
    {
        var text = Write(Checker, Histories);

        var fault = Assert.Single(AnswerProof.Lint(Samples.Read(text.Replace(good, bad, StringComparison.Ordinal))));

        Assert.Contains(problem, fault.Problem, StringComparison.Ordinal);
        Assert.Equal(FindLine(text, good), fault.Line);
    }

    private static int FindLine(string text, string part) =>
        1 + text.AsSpan(0, text.IndexOf(part, StringComparison.Ordinal)).Count('\n');

    private static string Write(string keys, string options) => $"""
        ---
        id: replication/overlap
        title: Sample
        kind: single-choice
        topic: replication/quorum
        level: 3
        sources: [gifford-1979]
        {keys}
        ---

        What happens?

        {options}

        ## Why

        The run shows it.
        """;
}
