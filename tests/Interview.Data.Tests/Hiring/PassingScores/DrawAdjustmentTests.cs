using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Hiring.PassingScores;

public sealed class DrawAdjustmentTests(SqliteWithoutBank fixture) : IClassFixture<SqliteWithoutBank>
{
    private const string FirstIsRight = "Which one?\n\n- [x] Raft\n- [ ] Paxos";
    private const string SecondIsRight = "Which one?\n\n- [ ] Raft\n- [x] Paxos";

    private static readonly DrawnPart SingleChoice = new(1, "consensus", 3, 3, "single-choice");
    private static readonly DrawnPart MultipleChoice = new(1, "consensus", 3, 3, "multiple-choice");

    [Fact]
    public async Task A_draw_whose_questions_are_all_hard_adjusts_no_one()
    {
        var team = await TestTeam.Create(fixture.Database);
        await team.Writes("kind: single-choice", FirstIsRight);
        await team.Writes("kind: single-choice", FirstIsRight);
        await team.Writes("kind: multiple-choice", SecondIsRight);
        await team.Writes("kind: multiple-choice", SecondIsRight);
        var round = await ScriptedRound.Create(team, (SingleChoice, 1), (MultipleChoice, 4));

        var ranking = await PickFirstOptions(round, people: 24, questions: 2);

        Assert.All(ranking, candidate => Assert.Equal((1, 0), (candidate.Points, candidate.Adjustment)));
    }

    [Fact]
    public async Task Whoever_drew_the_question_that_no_one_gets_right_gains_what_the_others_lose()
    {
        var ranking = await PickFirstOptions(await CreateUnevenDraw(), people: 24, questions: 1);

        Assert.All(ranking, candidate => Assert.Equal(candidate.Points > 0 ? -1 : 1, Math.Sign(candidate.Adjustment)));
        Assert.Equal(0, ranking.Sum(candidate => candidate.Adjustment), 1e-9);
    }

    [Fact]
    public async Task A_few_candidates_are_not_adjusted()
    {
        var ranking = await PickFirstOptions(await CreateUnevenDraw(), people: 8, questions: 1);

        Assert.All(ranking, candidate => Assert.Equal(0, candidate.Adjustment));
    }

    private static async Task<List<RankedCandidate>> PickFirstOptions(ScriptedRound round, int people, int questions)
    {
        for (var person = 0; person < people; person++)
        {
            await round.AddAttempt(Enumerable.Repeat("0", questions));
        }

        var ranking = (await round.Overview()).Ranking.ToList();
        Assert.Equal(people, ranking.Count);
        return ranking;
    }

    private async Task<ScriptedRound> CreateUnevenDraw()
    {
        var team = await TestTeam.Create(fixture.Database);
        await team.Writes("kind: single-choice", FirstIsRight);
        await team.Writes("kind: single-choice", SecondIsRight);
        return await ScriptedRound.Create(team, (SingleChoice, 2));
    }
}
