using Interview.Data.Hiring;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.PassingScores;

/// <summary>A test driver for an assessment with scripted candidates.</summary>
internal sealed class ScriptedRound
{
    private ScriptedRound(TestTeam team, Guid assessment)
    {
        (Team, Id) = (team, assessment);
    }

    public TestTeam Team { get; }

    public Guid Id { get; }

    /// <summary>The candidates' attempts, in order.</summary>
    public List<Attempt> Attempts { get; } = [];

    /// <summary>Advances the clock, because IDs are time-ordered, and returns the cancellation token.</summary>
    public CancellationToken Later
    {
        get
        {
            Team.Database.Clock.Advance(TimeSpan.FromMilliseconds(1));
            return Learner.Cancel;
        }
    }

    /// <summary>A single choice of three whose first option is the key.</summary>
    public static Task<Question> Choice(TestTeam team) =>
        team.Writes("kind: single-choice", "Which one?\n\n- [x] Raft\n- [ ] Paxos\n- [ ] DNS");

    public static Task<Question> Written(TestTeam team, int points) => team.Writes(
        "kind: open",
        "How?\n\n## Model answer\n\nBy votes.\n\n## Rubric\n\n"
        + string.Concat(Enumerable.Range(1, points).Select(point => $"- Names point {point}.\n")));

    /// <summary>Creates an assessment with one section per part, and the given points per question.</summary>
    public static async Task<ScriptedRound> Create(
        TestTeam team, params IEnumerable<(SetPart Part, double Points)> parts)
    {
        var sets = team.Database.Sets;
        var set = (await sets.Create(team.Curator, team.Id, "Senior", Learner.Cancel)).Succeeded();
        var sections = parts.Select((one, index) => new SetSection($"Part {index}", one.Points, 1, false, [one.Part]));
        await sets.Save(team.Curator, team.Id, set, "Senior", new SetDefinition([.. sections], []), Learner.Cancel);
        Assert.Empty((await sets.Publish(team.Curator, team.Id, set, Learner.Cancel))!.Faults);
        return new ScriptedRound(team, await team.Assesses(set));
    }

    public T Service<T>()
        where T : notnull => Team.Database.Services.GetRequiredService<T>();

    /// <summary>
    /// Submits a new candidate's answers. A digit picks an option, and anything else is a written answer.
    /// </summary>
    public async Task<Attempt> AddAttempt(IEnumerable<string> answers, int secondsEach = 60, bool isColleague = false)
    {
        var link = await Team.Invites(Id);
        await using var db = Team.Database.Context();
        await db.Candidates.Where(row => row.Id == link.Candidate)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsColleague, isColleague), Later);
        var attempt = await Attempt.Start(Team.Database, link.Key);
        foreach (var (index, answer) in answers.Index())
        {
            var text = answer.Length == 1 ? answer : OpenQuestion.Submission("", answer);
            var took = TimeSpan.FromSeconds(secondsEach);
            Team.Database.Clock.Advance(took);
            await Team.Database.Sessions.Answer(
                new Submission(attempt.Seat.Learner, attempt.Seat.Session, index, 1, text, null) { Took = took },
                Later);
        }

        await attempt.Submits();
        Attempts.Add(attempt);
        return attempt;
    }

    public Task<Result<Done>> Marks(Guid member, Attempt attempt, int index, params int[] found) =>
        Service<BlindGrading>()
            .SaveGrade(member, Team.Id, Id, attempt.Seat.Session, new RubricGrade(index, [.. found]), Later);

    public async Task Estimates(Guid member, params int[] estimates)
    {
        foreach (var (slot, estimate) in estimates.Index())
        {
            (await Service<Estimates>().Save(member, Team.Id, Id, slot, estimate, Later)).Succeeded();
        }
    }

    public async Task<AssessmentOverview> Overview(TeamRole reader = TeamRole.Viewer) =>
        (await Service<AssessmentReports>().GetOverview(Team.As(reader), Team.Id, Id, Later))!;

    public async Task<CorrectionPreview?> Previews(CorrectionRequest request) =>
        await Service<Corrections>().Preview(Team.Curator, Team.Id, Id, request, Later);

    public Task<Result<Done>> Applies(CorrectionRequest request) =>
        Service<Corrections>().Apply(Team.Curator, Team.Id, Id, request, "It's ambiguous", Later);

    public Task<Result<Done>> Undoes(Question question, int number) =>
        Service<Corrections>().Undo(Team.Curator, Team.Id, Id, question.ContentHash, number, Later);
}
