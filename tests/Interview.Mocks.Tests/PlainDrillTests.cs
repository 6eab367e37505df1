using Interview.Mocks.Solo;
using Interview.Mocks.Tests.Solo;
using Interview.Questions.Mocks;
using Interview.Questions.Tests;

namespace Interview.Mocks.Tests;

/// <summary>A team's own drill, written without a scenario.</summary>
public sealed class PlainDrillTests : IDisposable
{
    private const string Slug = "lost-read";

    private static readonly string Mock =
        Samples.Mock.Replace("`quorum` `fact: overlap=0`", "", StringComparison.Ordinal);

    private readonly ContentFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_mock_without_a_script_is_answered_in_words_and_not_scored(bool hasRun)
    {
        var bank = _folder.Write(MockSource.MockPath(Slug), hasRun ? Samples.Mock : Mock).Load();
        var played = new PlayedSolo(new PlayedMock(Slug) { Content = bank });

        played.Answer("How many replicas are there?");
        played.Finish(isRight: true);

        Assert.Empty(bank.Faults);
        Assert.Equal("Three of them.", Assert.Single(new ClarifyStep(played.Solo).Found).Says);
        Assert.Equal(
            [StepKind.Clarify, StepKind.Walkthrough, StepKind.Dive, StepKind.OpenDrill],
            played.Solo.Plan.Steps.Select(step => step.Kind));
        Assert.Equal(
            ("One replica confirms, and one answers. What happens, and how would you fix it?", SoloCandidate.Words),
            SoloTranscript.List(played.Solo).Last());
        Assert.Equal("0 of 0", played.Score);
    }

    [Fact]
    public void A_prediction_needs_a_run()
    {
        const string Script = """
            curveballs:
              - curveball: One replica confirms, and one answers.
                prediction: { ask: Stale?, right: Yes, fact: overlap=0, wrong: [No, Never] }
            """;

        var bank = _folder.Write(MockSource.MockPath(Slug), Mock).Write(MockSource.ScriptPath(Slug), Script).Load();

        Assert.Contains(
            "This drill has no run, which the key prediction needs.",
            bank.Scripts.Faults.Select(fault => fault.Problem),
            StringComparer.Ordinal);
    }
}
