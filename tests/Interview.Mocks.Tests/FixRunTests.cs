using Interview.Mocks.Conversation;
using Interview.Mocks.Runs;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Tests;

public sealed class FixRunTests
{
    [Theory]
    [InlineData("quorum?w=1", "quorum?n=3&w=1", true)]
    [InlineData("hot-key", "hot-key?k=20", true)] // Nothing is split, so k has no effect.
    [InlineData("last-item", "last-item?isolation=read-committed", false)]
    [InlineData("retry-storm", "retry-storm?backoff=on", false)]
    public void Runs_are_compared_by_what_they_show(string first, string second, bool isSame) =>
        Assert.Equal(isSame, RunComparer.LookTheSame(first, second));

    [Theory]
    [InlineData("Make the alias", "Wait", false)]
    [InlineData("Select the alias", "Lock", true)]
    public void A_stored_mock_keeps_its_own_options_and_grades_but_claims_no_repeated_run(
        string currentOption, string storedOption, bool isPassed)
    {
        const string Script = """
            curveballs:
              - curveball: Two customers claim the alias launch at the same moment.
                fixes:
                  - { fix: Wait, outcome: fails, settings: style=check-then-decrement, why: Both wait. }
                  - { fix: Lock, outcome: holds, settings: buyers=2, why: One waits. }
                  - { fix: Retry, outcome: fails, why: Both retry. }
            """;
        var played = DrillTests.PlayToTheFixes();
        played.Choose(currentOption);
        var source = MockSource.Deserialize(PlayedMock.Bank.Scripts.CreateSnapshot("url-shortener")!);
        var stored = played.Session with { Snapshot = (source with { Script = Script }).Serialize() };

        var choice = Assert.Single(FixChoice.ListForDrill(MockState.Of(PlayedMock.Bank, stored)!, drill: 1));

        Assert.Equal((storedOption, isPassed), (choice.Text, choice.Option!.Holds));
        Assert.EndsWith("I haven't run it.", choice.Outcome, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_hot_key_drill_runs_a_right_and_a_wrong_fix() =>
        Assert.All(ListDrills("hot-key"), drill =>
        {
            Assert.Contains(drill.Options, fix => fix is { Holds: true, Run: not null });
            Assert.Contains(drill.Options, fix => fix is { Holds: false, Run: not null });
        });

    [Fact]
    public void Every_retry_storm_drill_runs_backoff() => Assert.All(ListDrills("retry-storm"), drill =>
        Assert.Contains(drill.Options, fix => fix.Run?.Contains("backoff=on", StringComparison.Ordinal) == true));

    private static List<MockDrill> ListDrills(string scenario)
    {
        var drills = PlayedMock.Bank.Mocks
            .SelectMany(mock => PlayedMock.Bank.Scripts.GetScript(mock).Drills)
            .Where(drill => drill.Run.StartsWith(scenario, StringComparison.Ordinal))
            .ToList();
        Assert.NotEmpty(drills);
        return drills;
    }
}
