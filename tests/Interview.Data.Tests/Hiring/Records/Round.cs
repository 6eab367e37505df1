using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.Messages;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Records;

/// <summary>A test driver for a one-question assessment.</summary>
internal sealed record Round(TestTeam Team, Guid Assessment, Question Question)
{
    public const string Choice = "kind: single-choice";

    private Database Database => Team.Database;

    /// <summary>Advances the clock, because IDs are time-ordered, and returns the cancellation token.</summary>
    public CancellationToken Later
    {
        get
        {
            Database.Clock.Advance(TimeSpan.FromSeconds(1));
            return Learner.Cancel;
        }
    }

    public static async Task<Round> Create(Database database, CandidateView shows = CandidateView.Nothing)
    {
        var team = await TestTeam.Create(database);
        var question = await team.Writes(Choice, "Which one elects?\n\n- [x] Raft\n- [ ] FTP\n- [ ] DNS");
        var set = await team.Publishes(new FixedPart(question.Id));
        return new Round(team, await team.Assesses(set, TestTeam.Terms(database) with { Shows = shows }), question);
    }

    public T Service<T>()
        where T : notnull => Database.Services.GetRequiredService<T>();

    public async Task<List<CandidateLink>> Invites(int count) =>
    [
        .. (await Database.Repeatable.InviteAll(
            Team.Curator,
            Team.Id,
            Assessment,
            [
                .. Enumerable.Range(1, count)
                    .Select(value => new NewCandidate("Ann", "a@example.org") { ExternalId = $"ats-{value}" }),
            ],
            Later)).Succeeded(),
    ];

    public async Task<(Attempt Attempt, string Key)> AddAttempt(string answer)
    {
        var key = (await Invites(1))[0].Key;
        var attempt = await Attempt.Start(Database, key);
        await attempt.Answers(0, answer);
        await attempt.Submits();
        return (attempt, key);
    }

    public async Task Decides(Decision decision, params IEnumerable<Guid> candidates)
    {
        foreach (var candidate in candidates)
        {
            (await Service<CandidateDecisions>()
                .Decide(Team.Owner, Team.Id, candidate, decision, "Ann was clear", Later)).Succeeded();
        }
    }

    public async Task Sends(Decision decision, params IReadOnlyList<Guid> candidates)
    {
        await Decides(decision, candidates);
        (await Service<DecisionMessages>()
            .Send(Team.Owner, Team.Id, new(decision, "Thank you", candidates), Later)).Succeeded();
    }

    public async Task Emails(Decision decision, Guid candidate)
    {
        await Decides(decision, candidate);
        var letter = new DecisionMailing(decision, "Thank you", [candidate])
        {
            CanEmail = true,
        };
        Assert.Equal(1, (await Service<DecisionMessages>().Send(Team.Owner, Team.Id, letter, Later)).Succeeded());
        await Database.Delivers();
    }

    public async Task<IReadOnlyList<AuditEntry>> Log() =>
        (await Database.Audit.ListPageForAssessment(Team.Owner, Team.Id, Assessment, 1, 100, Learner.Cancel))!;
}
