using Interview.Mocks.Conversation;
using Interview.Mocks.Runs;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;
using Interview.Questions.Tests;

namespace Interview.Mocks.Tests;

public sealed class DrillTests
{
    [Theory]
    [InlineData("Wrap the check", "I ran it, and it fails.")]
    [InlineData("Upsert", "That doesn't fix it. I haven't run it")]
    [InlineData("None of these", "I can't run your own fix")]
    [InlineData("Make the alias", "I ran it, and it holds.")]
    public void The_chosen_fix_decides_and_the_typed_words_do_not(string option, string outcome)
    {
        var played = PlayToTheFixes();

        played.Choose(option);

        Assert.StartsWith(outcome, FixChoice.ListForDrill(played.MockState, 1)[0].Outcome, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_first_choice_counts()
    {
        var played = PlayToTheFixes();
        played.Choose("Select the alias");

        played.Choose("Make the alias");

        Assert.Empty(FixOptions.Choose(played.MockState, new MockPlace(4, 1), "4"));
        Assert.False(FixChoice.ListForDrill(played.MockState, 1)[0].Option!.Holds);
    }

    [Fact]
    public void The_options_stay_when_the_interviewer_asks_something_else()
    {
        var played = PlayToTheFixes();

        played.Add([new RemarkMade(new Cue(CueKind.Worry), "What worries you most?")]);

        Assert.Equal(CueKind.Worry, played.MockState.Open!.Cue!.Move);
        Assert.Equal(new MockPlace(4, 1), FixOptions.Find(played.MockState)!.Place);
    }

    [Fact]
    public void Each_fix_comes_first_about_equally_often()
    {
        var session = PlayToTheFixes().Session;

        var counts = Enumerable.Range(0, 400)
            .Select(seed => MockState.Of(PlayedMock.Bank, session with { Id = new Guid(seed, 0, 0, new byte[8]) })!)
            .CountBy(state => FixOptions.Find(state)!.Labels[0], StringComparer.Ordinal);

        Assert.All(counts, count => Assert.InRange(count.Value, 60, 130));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(-1)]
    public void Choosing_by_length_does_no_better_than_chance(int direction)
    {
        var options = Scripts.SelectMany(script => script.Drills, (_, drill) => drill.Options).ToList();
        var chance = options.Average(fixes => (double)fixes.Count(fix => fix.Holds) / fixes.Length);

        var score = options.Average(fixes => fixes.MaxBy(fix => direction * fix.Text.Length)!.Holds ? 1 : 0);

        Assert.InRange(score, chance - 0.1, chance + 0.05);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(-1)]
    public void Length_does_not_give_away_the_staff_answer(int direction)
    {
        var dives = PlayedMock.Bank.Mocks.SelectMany(mock => mock.Stages[^2].Prompts);

        var share = dives.Average(dive =>
            dive.Levels.MaxBy(level => direction * level.Answer.Plain.Length) == dive.Levels[^1] ? 1 : 0);

        Assert.InRange(share, 0.2, 0.45);
    }

    [Fact]
    public void Every_shipped_script_has_predictions_fixes_and_model_sentences() => Assert.All(Scripts, script =>
    {
        Assert.DoesNotContain(script.Drills, drill => drill
            is { Predictions: [] } or { Options: [] } or { ModelCause: null } or { ModelPrice: null });
        Assert.All(script.Drills, drill => Assert.All(drill.Predictions.Index(), prediction =>
        {
            Assert.False(prediction.Item is { Answer: null } or { Headline: null }, prediction.Item.Ask);
            Assert.NotEmpty(drill.GetReason(prediction.Index));
        }));
        Assert.DoesNotContain(script.Points, point => point is { Model: null, Drills: null });
    });

    [Fact]
    [Trait("Category", "Slow")]
    public void Every_shipped_outcome_is_proved() => Assert.Empty(DrillChecks.FindFaults(PlayedMock.Bank));

    [Theory]
    [InlineData("w=2&r=2", "r=2", "says that this fix holds")]
    [InlineData("n=5", "w=3", "says that this fix fails")]
    [InlineData("n=5", "n=3", "looks the same")]
    [InlineData("overlap=0", "overlap=1", "overlap is 0, not 1")]
    [InlineData("overlap=3", "overlap=2", "overlap is 3, not 2")]
    [InlineData("right: In all", "right: Not always", "repeats an earlier answer")]
    [InlineData("[Always, Twice]", "[Always]", "too few options")]
    [InlineData("fix: Retry", "fix: Add replicas", "the same text")]
    public void Lint_reports_a_wrong_outcome_or_poor_options(string right, string wrong, string problem)
    {
        const string Script = """
            curveballs:
              - curveball: One replica confirms, and one answers.
                prediction: { ask: "Do they overlap?", right: Not always, fact: overlap=0, wrong: [Always, Twice] }
                variants:
                  - { settings: w=3&r=3, ask: "And now?", right: In all, fact: overlap=3, wrong: [In one, In two] }
                fixes:
                  - { fix: Use majorities, outcome: holds, settings: w=2&r=2, why: They overlap. }
                  - { fix: Add replicas, outcome: fails, settings: n=5, why: They needn't overlap. }
                  - { fix: Retry, outcome: fails, why: It can miss again. }
            """;
        using var folder = new ContentFolder().Write("mocks/lost-read.md", Samples.Mock)
            .Write("interviewer/answers/lost-read.yaml", Script.Replace(right, wrong, StringComparison.Ordinal));
        var bank = folder.Load();

        var fault = Assert.Single(DrillChecks.FindFaults(bank).Concat(bank.Scripts.Faults));

        Assert.Contains(problem, fault.Problem, StringComparison.Ordinal);
    }

    private static IEnumerable<MockScript> Scripts => PlayedMock.Bank.Mocks.Select(PlayedMock.Bank.Scripts.GetScript);

    /// <summary>A round up to the choice of a fix for two customers who claim the same alias.</summary>
    internal static PlayedMock PlayToTheFixes()
    {
        var played = new PlayedMock();
        played.Skip(4);
        played.Add([MockAgenda.Ask(4, 1), new PromptAnswered(new MockPlace(4, 1))]);
        return played;
    }
}
