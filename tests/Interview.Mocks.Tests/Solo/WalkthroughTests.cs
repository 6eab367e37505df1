using Interview.Architecture.Tests;
using Interview.Mocks.Solo;

namespace Interview.Mocks.Tests.Solo;

public sealed class WalkthroughTests
{
    [Theory]
    [InlineData(new[] { 0, 1, 2, 3 }, "point-1 point-2 point-3")]
    [InlineData(new[] { 0, 1, 3 }, "point-3 point-1 point-2")]
    [InlineData(new[] { 0, 2 }, "point-2 point-4 point-1")]
    public void Defend_asks_first_about_what_was_left_out(int[] said, string steps)
    {
        var played = new PlayedSolo("network-partition").SkipTo("walkthrough-1");
        played.Answer("It depends on the operation.");

        played.Check([.. said, 4, 5, 6]);

        var points = played.Solo.Steps.Where(state => state.Step.Kind == StepKind.Point);
        Assert.Equal(steps, string.Join(' ', points.Select(state => state.Step.Id)));
    }

    [Fact]
    public void Another_way_counts_as_said()
    {
        var played = new PlayedSolo("network-partition").SkipTo("walkthrough-1");
        played.Answer();

        played.Send(played.CreateCommand(StepAction.End) with { Options = [0], OtherWay = [0, 1, 99] });

        Assert.Equal(2, played.Result.Said);
    }

    [Fact]
    public void Every_mock_has_one_and_it_gives_none_of_its_drills_away() => Repository.AssertNone(
        from mock in PlayedMock.Bank.Mocks
        let solo = new PlayedSolo(mock.Slug).Solo
        let checks = new SpokenStep(solo.Steps.Single(state => state.Step.Kind == StepKind.Walkthrough)).Question.Checks
        let linked =
            from step in solo.Plan.Steps where step.IsDrill select solo.MockState.Script.Drills[step.Index].Point
        let rubric = mock.Stages[solo.MockState.DesignStage].Rubric
        where checks.Length < 2 || linked.Any(point => point is not null && checks.Contains(rubric[point.Value].Plain))
        select mock.Slug);
}
