using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Mocks.Runs;

namespace Interview.Mocks.Tests;

public sealed class CurveballTests
{
    [Theory]
    [InlineData("API → DB, DB → Replica", "I create a link, click it immediately")]
    [InlineData("API → DB", "Two customers claim the alias")]
    public void The_first_curveball_that_fits_the_drawing_is_thrown(string drawing, string curveball)
    {
        var round = new PlayedRound();
        round.Draw(drawing);

        Assert.StartsWith($"Now let me break it. {curveball}", round.Skip(4), StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_speaks_of_the_system_of_the_mock()
    {
        var mock = new PlayedRound().Round.Mock;

        var scenes = mock.Stages[^1].Prompts.Select((prompt, number) =>
            PlayedRound.Runs.Find(prompt.Run!, PlayedRound.Runs.GetVocabulary(mock, number))!.Stage.Scene);

        Assert.All(scenes, scene => Assert.DoesNotMatch("(?i)profile|ticket|buyer", scene));
    }

    [Fact]
    public void Every_fix_that_the_interviewer_runs_holds() => Assert.Empty(
        from mock in PlayedRound.Bank.Mocks
        from fix in PlayedRound.Bank.Scripts.Of(mock).Curveballs.SelectMany(curveball => curveball.LegacyFixes)
        where fix.Run is not null && !PlayedRound.Runs.Find(fix.Run)!.IsKept
        select $"{mock.Slug}: {fix.Run}");

    [Theory]
    [InlineData("I would select first and insert if it is free")]
    [InlineData("A unique constraint on the alias rejects the second one")]
    public void The_interviewer_names_the_fix_that_ran_and_does_not_call_it_the_candidates(string answer)
    {
        var round = new PlayedRound();
        round.Draw("API → DB");
        round.Skip(4);

        Assert.Matches(
            @"^I can't run your own design, so I ran a standard fix\. .+: .+\. That one holds, so compare",
            round.Say(answer));
    }

    [Fact]
    public void Every_fix_that_the_interviewer_runs_has_a_description() => Assert.Empty(
        from mock in PlayedRound.Bank.Mocks
        from curveball in PlayedRound.Bank.Scripts.Of(mock).Curveballs.Index()
        from fix in curveball.Item.LegacyFixes
        where fix.Run is not null && PlayedRound.Runs.DescribeFix(mock, curveball.Index, fix.Run).Length == 0
        select $"{mock.Slug}: {fix.Run}");

    [Fact]
    public void A_retold_run_keeps_its_nodes_apart() => Assert.Empty(
        from mock in PlayedRound.Bank.Mocks
        from curveball in PlayedRound.Bank.Scripts.Of(mock).Curveballs.Index()
        from address in curveball.Item.LegacyFixes.Select(fix => fix.Run).Append(mock.Stages[^1].Prompts[curveball.Index].Run)
        where address is not null
        let run = PlayedRound.Runs.Find(address, curveball.Item.Words)!
        where run.Stage.Situation.Stage.SelectMany(row => row.Nodes).CountBy(node => node.Name)
            .Any(one => one.Value > 1)
        select $"{mock.Slug}: {address}");

    [Fact]
    public void A_repair_by_the_form_counts_as_the_fix_once_it_holds()
    {
        var round = new PlayedRound();
        round.Draw("API → DB");
        round.Skip(4);
        round.Say("Both get it.");
        var broken = CurveballFixAttempt.Of(round.Round.Mock, new MockPlace(4, 1))!;

        Assert.Empty(Repaired(broken));
        Assert.Null(RuleFindings.GetCurveballAnswer(round.Round, 1).Fix);
        Assert.Equal(
            "What does that cost us?",
            Repaired(broken with { Settings = broken.Broken.With([new("style", "for-update")]).Settings }));
        Assert.NotNull(RuleFindings.GetCurveballAnswer(round.Round, 1).Fix);

        string Repaired(CurveballFixAttempt repair)
        {
            round.Add([new(MockRole.Candidate, MockEventKind.Repaired, $"{repair}")]);
            return round.Add(round.Turn());
        }
    }
}
