using Interview.Mocks.Runs;
using Interview.Playback.Stage;
using Interview.Questions;
using Interview.Questions.Tests;

namespace Interview.Mocks.Tests;

/// <summary>The sample mock's drill runs a quorum with N = 3, W = 1, and R = 1.</summary>
public sealed class PredictionTests
{
    // One read in three asks the replica that has the write. With R = 2, two in three do.
    private const string Script = """
        curveballs:
          - curveball: One replica confirms, and one answers.
            model: { cause: The quorums don't overlap. }
            prediction:
              ask: How often does the read miss the write?
              right: About 67%
              wrong: [About 6.7%, About 33%]
              answer: round(100 * miss, 0)
              headline: "{answer}% of reads miss the write."
              why: Two of the three replicas lack it.
            variants:
              - settings: r=2
                ask: And if the read asks two replicas?
                right: About 33%
                wrong: [About 3%, About 50%]
                why: One of the three pairs lacks it.
              - settings: w=2&r=2
                ask: And with majorities?
                right: It never does
                wrong: [It always does, It sometimes does]
                answer: if(miss = 0, 'never', 'sometimes')
                headline: The read {answer} misses the write.
                why: Any two pairs share a replica.
        """;

    [Theory]
    [InlineData(0, "67% of reads miss the write.", "The quorums don't overlap. Two of the three replicas lack it.")]
    [InlineData(1, "33% of reads miss the write.", "One of the three pairs lacks it.")]
    [InlineData(2, "The read never misses the write.", "Any two pairs share a replica.")]
    public void Each_setup_has_its_own_headline_and_reason(int variant, string headline, string reason)
    {
        var bank = Load(Script);
        var drill = bank.Scripts.GetScript(bank.Mocks[0]).Drills[0];

        var widget = new RunWidgetFactory(bank, new SituationRunCache()).Create(drill.Predictions[variant], drill)!;

        Assert.Empty(FindFaults(bank));
        Assert.Equal(headline, Assert.Single(widget.Frame.Sentence).Text);
        Assert.Equal(reason, drill.GetReason(variant));
    }

    [Theory]
    [InlineData("right: About 67%", "right: About 999%", "the run gives \"67\"")]
    [InlineData("right: About 67%", "right: About 0.67%", "the run gives \"67\"")]
    [InlineData("right: About 67%", "right: About 67 seconds", "the headline doesn't")]
    [InlineData("right: About 33%", "right: About 66%", "the run gives \"33\"")]
    [InlineData("right: It never does", "right: It rarely does", "the run gives \"never\"")]
    [InlineData("settings: w=2&r=2", "settings: w=2", "the run gives \"sometimes\"")]
    [InlineData("About 6.7%", "Exactly 67%", "fits the wrong option")]
    [InlineData("The read {answer} misses the write.", "They share {overlap}.", "its headline doesn't say so")]
    [InlineData("if(miss = 0, 'never', 'sometimes')", "\"'never'\"", "uses none of the run's results")]
    [InlineData("if(miss = 0,", "if(missing = 0 and holds,", "has no value")]
    public void Lint_fails_if_the_key_or_the_headline_disagrees_with_the_run(string from, string to, string problem)
    {
        var fault = Assert.Single(FindFaults(Load(Script.Replace(from, to, StringComparison.Ordinal))));

        Assert.Contains(problem, fault.Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("right: Not always, fact: overlap=0", null)]
    [InlineData("right: \"999\", fact: overlap=0", "the headline doesn't")]
    [InlineData("right: Not always", "Nothing ties this answer to its run")]
    public void Without_a_formula_the_key_needs_a_fact_and_the_scenarios_headline(string key, string? problem)
    {
        var bank = Load($$"""
            curveballs:
              - curveball: One replica confirms, and one answers.
                prediction: { ask: "Do they overlap?", {{key}}, wrong: [Always, Twice] }
            """);

        var problems = FindFaults(bank).Select(fault => fault.Problem).ToList();

        Assert.Equal(problem is null ? 0 : 1, problems.Count);
        Assert.All(problems, actual => Assert.Contains(problem!, actual, StringComparison.Ordinal));
    }

    private static IEnumerable<Fault> FindFaults(QuestionBank bank) =>
        DrillChecks.FindFaults(bank).Concat(bank.Scripts.Faults);

    private static QuestionBank Load(string script)
    {
        using var folder = new ContentFolder().Write("mocks/lost-read.md", Samples.Mock)
            .Write("interviewer/answers/lost-read.yaml", script);
        var bank = folder.Load();

        // Scripts are read on first use, and the folder is about to go.
        _ = bank.Scripts.Faults.Count();
        return bank;
    }
}
