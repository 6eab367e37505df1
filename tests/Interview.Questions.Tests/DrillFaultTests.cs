using Interview.Questions.Checking;

namespace Interview.Questions.Tests;

public sealed class DrillFaultTests
{
    [Theory]
    [InlineData(DrillSamples.Schedule, "scenario: lost-update", "tags: [a]", "The key \"scenario\" is missing.")]
    [InlineData(DrillSamples.Schedule, "lost-update", "nothing", "The scenario cannot be set up: There is no")]
    [InlineData(DrillSamples.Schedule, "lost-update", "lost-update?clients=9", "The scenario cannot be set up")]
    [InlineData(
        DrillSamples.Schedule, "value-is-acknowledged", "order", "There is no invariant of lost-update \"order\".")]
    [InlineData(DrillSamples.Budget, "crash: 1", "crash: many", "The value of crash is \"many\".")]
    [InlineData(DrillSamples.Budget, "crash: 1", "fire: 1", "The key \"fire\" is unknown.")]
    [InlineData(
        DrillSamples.Schedule, "lost-update\nbreaks: value-is-acknowledged", "ring\nbreaks: only-needed",
        "No run of ring can be steered")]
    [InlineData(DrillSamples.Settable, "[pause]", "[sleep]", "There is no setting of lease-and-fence \"sleep\".")]
    [InlineData(DrillSamples.Settable, "may-set", "steps: 3\nmay-set", "Settings have no steps.")]
    [InlineData(DrillSamples.Fix, "fencing=on", "fence=on", "\"fence=on\": There is no setting named \"fence\"")]
    [InlineData(DrillSamples.Fix, "[tokens-in-order]", "[order]", "lease-and-fence has no invariant \"order\".")]
    [InlineData(DrillSamples.Fix, "b-writes", "b-reads", "There is no fact of lease-and-fence \"b-reads\".")]
    [InlineData(DrillSamples.Fix, "<= 12", ">= soon", "\">= soon\" isn't a valid value")]
    [InlineData(DrillSamples.Predict, "ask: right", "ask: left", "There is no fact of lost-update \"left\".")]
    [InlineData(DrillSamples.History, "consistency", "colour", "\"colour\" cannot be asked.")]
    public void A_drill_that_cannot_be_run_is_a_fault_with_its_line(
        string keys, string good, string bad, string problem)
    {
        var file = DrillSamples.File(keys.Replace(good, bad, StringComparison.Ordinal), DrillSamples.Block);
        using var folder = new ContentFolder();
        var bank = folder.Write($"questions/{DrillSamples.Id}.md", file).Load();

        var fault = Assert.Single(bank.Faults, fault => fault.Problem.StartsWith(problem, StringComparison.Ordinal));
        Assert.InRange(fault.Line, 2, 14);
        Assert.Empty(bank.Questions);
    }

    [Theory]
    [InlineData("What is it?", "The prompt has no history.")]
    [InlineData("```history\nA reads x\n```", "The history cannot be read.")]
    [InlineData("```history\nA 0..1 read x -> 0\n```\n\n```history\nA 0..1 read x -> 0\n```", "The prompt has several")]
    public void A_history_that_cannot_be_read_is_a_fault(string prompt, string problem)
    {
        using var folder = new ContentFolder();
        var file = DrillSamples.File(DrillSamples.History, prompt);
        var bank = folder.Write($"questions/{DrillSamples.Id}.md", file).Load();

        Assert.StartsWith(problem, Assert.Single(bank.Faults).Problem, StringComparison.Ordinal);
    }

    // Parsing doesn't run the drill, but lint does.
    [Theory]
    [InlineData(DrillSamples.Schedule, "lost-update", "lost-update?style=row-lock", "no run reaches the goal: ")]
    [InlineData(DrillSamples.Settable, "pause=5", "pause=15", "it's already true at the start")]
    [InlineData(DrillSamples.Settable, "pause=5", "fencing=on", "no run reaches the goal: 61 settings checked")]
    [InlineData(DrillSamples.Fix, "pause=15", "pause=1", "none of them is needed")]
    [InlineData(DrillSamples.Fix, "<= 12", "< 12", "none of them is enough")]
    public void A_drill_that_cannot_be_solved_is_found_by_lint(string keys, string good, string bad, string problem)
    {
        using var folder = new ContentFolder();
        var file = DrillSamples.File(keys.Replace(good, bad, StringComparison.Ordinal));
        var bank = folder.Write($"questions/{DrillSamples.Id}.md", file).Load();

        Assert.Empty(bank.Faults);
        var fault = Assert.Single(AnswerProof.Lint(bank));
        Assert.Contains($"the simulator says: {problem}", fault.Problem, StringComparison.Ordinal);
        Assert.False(Assert.Single(AnswerProof.Prove(bank)).Holds);
    }

    [Theory]
    [InlineData(DrillSamples.Schedule)]
    [InlineData(DrillSamples.Budget)]
    [InlineData(DrillSamples.Settable)]
    [InlineData(DrillSamples.Claim)]
    [InlineData(DrillSamples.Fix)]
    [InlineData(DrillSamples.Predict)]
    public void A_good_drill_is_proved(string keys)
    {
        using var folder = new ContentFolder();
        var bank = folder.Write($"questions/{DrillSamples.Id}.md", DrillSamples.File(keys)).Load();

        Assert.Empty(AnswerProof.Lint(bank));
        Assert.True(Assert.Single(AnswerProof.Prove(bank)).Holds);
    }
}
