using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Reports;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Kinds.Open;

namespace Interview.Data.Tests.Hiring.Reports;

/// <summary>Makes random changes to a test with a written question and two choices. Some may be refused.</summary>
internal sealed class RandomRound(ScriptedRound round, Random random)
{
    private readonly List<(Attempt Attempt, string Key)> _started = [];

    private TestTeam Team => round.Team;

    private Database Database => round.Team.Database;

    /// <summary>Makes one change, sometimes as a node whose clock is 20 minutes behind.</summary>
    public async Task Change()
    {
        Database.Clock.Advance(TimeSpan.FromMinutes(random.Next(6)));
        var lag = TimeSpan.FromMinutes(random.Next(8) == 0 ? 20 : 0);
        Database.Clock.Advance(-lag);
        await (_started.Count < 3 ? AddResult() : ChangeAny());
        Database.Clock.Advance(lag);
    }

    private Task ChangeAny()
    {
        var (attempt, key) = _started[random.Next(_started.Count)];
        var decision = random.Next(2) == 0 ? Decision.Advance : Decision.Open;
        return random.Next(20) switch
        {
            < 4 => AddResult(),
            < 6 => Start(),
            < 11 => round.Marks(Team.Curator, attempt, 0, [.. Enumerable.Range(0, random.Next(4))]),
            < 14 => round.Marks(Team.Reviewer, attempt, 0, [.. Enumerable.Range(0, random.Next(4))]),
            < 16 => round.Service<CandidateDecisions>()
                .DecideStages(Team.Owner, Team.Id, [attempt.Candidate], [], decision, "Agreed", round.Later),
            16 => Resume(attempt, key),
            17 => round.Service<CandidateProfiles>()
                .Rename(Team.Owner, Team.Id, attempt.Candidate, $"Name {random.Next()}", round.Later),
            18 => round.AddAttempt(["By votes.", "0", "1"], isColleague: true),
            _ => Database.CandidateData.Delete(Team.Owner, Team.Id, attempt.Candidate, round.Later),
        };
    }

    private async Task AddResult() => await (await Start()).Submits();

    private async Task<Attempt> Start()
    {
        var person = new NewCandidate($"Person {_started.Count}", $"person-{_started.Count}@example.org");
        var links = await Database.Repeatable.InviteAll(Team.Curator, Team.Id, round.Id, [person], round.Later);
        var key = links.Succeeded().Single().Key;
        var attempt = await Attempt.Start(Database, key);
        await attempt.Answers(0, OpenQuestion.Submission("", "By votes."));
        await attempt.Answers(1, $"{random.Next(3)}");
        await attempt.Answers(2, $"{random.Next(2)}");
        _started.Add((attempt, key));
        return attempt;
    }

    private async Task Resume(Attempt attempt, string key)
    {
        await Database.Candidates.Reopen(Team.Owner, Team.Id, attempt.Candidate, minutes: 10, round.Later);
        await Database.Seats.Continue(key, attempt.Browser, round.Later);
    }
}
