using Interview.Architecture.Tests;
using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Tests.Solo;

public sealed class ShippedSoloTests
{
    public static TheoryData<string> Slugs => [.. PlayedRound.Bank.Mocks.Select(mock => mock.Slug)];

    [Theory, MemberData(nameof(Slugs))]
    public void Right_answers_earn_the_total_from_the_start_and_wrong_or_skipped_ones_nothing(string slug) =>
        Assert.All(Enum.GetValues<SoloMode>(), mode =>
        {
            PlayedSolo[] rounds = [new(slug, mode), new(slug, mode), new(slug, mode)];
            var total = CountFirstTries(rounds[0].Stored.Round.Mock, mode);
            Assert.NotEqual(0, total);
            Assert.Equal(total, rounds[0].Solo.Score.Total);

            rounds[0].Finish(isRight: true);
            rounds[1].Finish(isRight: false);
            rounds[2].SkipTo(step: null);

            Assert.Equal(
                [(total, 0, total), (0, total, total), (0, total, total)],
                rounds.Select(played => ((int)played.Result.Points, played.Solo.Score.Missed, played.Result.OutOf)));
            Assert.Equal([true, false, true], rounds.Select(played => played.Result.Next.IsEmpty));
        });

    [Fact]
    public void Every_design_has_estimates_with_their_facts_a_label_and_a_working() => Repository.AssertNone(
        from mock in PlayedRound.Bank.Mocks
        let script = PlayedRound.Bank.Scripts.GetScript(mock)
        where mock.IsDesign
        where script.Given.IsEmpty
            || script.Numbers.IsEmpty
            || script.Numbers.Any(number => number is { Label: null } or { Working: null })
        select mock.Slug);

    [Fact]
    public void Every_brief_has_the_whole_script_but_no_drill() => Assert.All(PlayedRound.Bank.Mocks, mock =>
    {
        const string Room = "https://example.com/room";
        var round = new PlayedSolo(mock.Slug, SoloMode.Assistant).Stored.Round;
        string[] expected =
        [
            mock.Opening.Plain,
            .. mock.Stages.SkipLast(1).Select(stage => $": {stage.Title}\n"),
            .. round.Script.Intents.Where(intent => intent.IsFact).Select(intent => intent.Says),
            .. round.Script.Dives.Select(dive => dive.Ask),
            .. round.Script.Flags.Select(flag => flag.Text),
        ];
        var drills = mock.Stages[^1].Prompts
            .SelectMany(prompt => new[] { prompt.Question.Trim('"'), prompt.Answer!.Plain, prompt.More!.Plain });

        var brief = new AssistantBrief(round, Room).Write();

        Assert.All(expected, text => Assert.Contains(text, brief, StringComparison.Ordinal));
        Assert.All(drills, text => Assert.DoesNotContain(text, brief, StringComparison.Ordinal));
        Assert.Equal(mock.IsDesign, brief.Contains(Room, StringComparison.Ordinal));
    });

    private static int CountFirstTries(MockInterview mock, SoloMode mode)
    {
        var script = PlayedRound.Bank.Scripts.GetScript(mock);
        if (mode == SoloMode.Drills)
        {
            return 2 * script.Drills.Length;
        }

        var estimates = mode == SoloMode.Alone && mock.IsDesign ? script.Numbers.Length : 0;
        var dives = mode == SoloMode.Alone && !mock.IsDesign ? 2 : script.Dives.Length;
        var points = mode == SoloMode.Alone ? 3 : 0;
        var drills = script.Drills.Count(drill => !(drill.Dive < dives) && !(drill.Point < points));
        return estimates + (2 * (mock.IsDesign ? drills : Math.Min(drills, 2)));
    }
}
