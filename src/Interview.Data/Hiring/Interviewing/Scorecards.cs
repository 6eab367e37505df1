using System.Text.Json;
using Interview.Data.Hiring.Grading;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Stores scorecards, and hides them from an interviewer until they submit their own.</summary>
public sealed class Scorecards(TeamAuthorizer authorizer, WrittenAnswers written)
{
    /// <summary>The maximum length of an interviewer's notes, in characters.</summary>
    public const int MaxNotesLength = 50_000;

    /// <summary>Lists a team's live interviews with their scorecards, newest first.</summary>
    public Task<IReadOnlyList<LiveInterview>?> List(
        Guid user, Guid teamId, LiveInterviewFilter filter, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<LiveInterview>>(
            user, teamId, TeamRight.Read, async context => await Load(context, filter.Apply(context), cancel), cancel);

    /// <summary>Returns a page of a team's live interviews with their scorecards, oldest first.</summary>
    /// <param name="after">The last interview's ID on the previous page, or the empty ID.</param>
    /// <param name="size">The maximum number of results.</param>
    public Task<IReadOnlyList<LiveInterview>?> ListPage(
        Guid user, Guid teamId, Guid after, int size, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<LiveInterview>>(user, teamId, TeamRight.Read, async context =>
        {
            var rows = context.QueryInterviews().Where(row => row.Id > after).OrderBy(row => row.Id).Take(size);
            var interviews = await Load(context, rows, cancel);
            interviews.Reverse();
            return interviews;
        }, cancel);

    /// <summary>Submits or amends an interviewer's scorecard. The panel's last scorecard ends the interview.</summary>
    public Task<Result<Done>> Submit(
        Guid user, Guid teamId, Guid interview, Scorecard scorecard, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Read, context =>
            LiveInterviewControls.Change(context, interview, row => Submit(context, row, scorecard)), cancel);

    private static async Task<Result<Done>> Submit(TeamContext context, LiveInterviewRow interview, Scorecard scorecard)
    {
        var query = context.Db.Scorecards.Where(row => row.InterviewId == interview.Id && row.MemberId == context.User);
        var stored = await query.SingleOrDefaultAsync();
        if (stored is null && !await LiveInterviewPanels.Includes(context, interview.Id))
        {
            return new TeamRefusal.NotOnPanel();
        }

        var storedVersion = stored is null ? 0 : stored.AmendmentCount + 1;
        if (scorecard.Version != storedVersion)
        {
            return new TeamRefusal.EditConflict();
        }

        if (FindRefusal(scorecard, interview) is { } refusal)
        {
            return refusal;
        }

        if (stored is not null)
        {
            await Amend(context, query, stored, scorecard, interview.CandidateId);
            return new Done();
        }

        return await Add(context, interview, scorecard);
    }

    private static async Task<Result<Done>> Add(TeamContext context, LiveInterviewRow interview, Scorecard scorecard)
    {
        context.Db.Scorecards.Add(new ScorecardRow
        {
            InterviewId = interview.Id,
            MemberId = context.User,
            Content = JsonSerializer.Serialize(scorecard),
            At = context.Now,
        });
        await context.WriteAuditEntry(TeamAction.SubmittedScorecard, interview.CandidateId);
        var isLast = !await LiveInterviewPanels.QueryMissing(context).AnyAsync(row => row.InterviewId == interview.Id);
        if (isLast)
        {
            return await LiveInterviewControls.End(context, interview);
        }

        return new Done();
    }

    private static async Task Amend(
        TeamContext context, IQueryable<ScorecardRow> query, ScorecardRow stored, Scorecard scorecard, Guid candidate)
    {
        var json = JsonSerializer.Serialize(scorecard);
        if (json == stored.Content)
        {
            return;
        }

        var before = JsonSerializer.Deserialize<Scorecard>(stored.Content!)!;
        var first = stored.FirstRecommendation ?? before.Recommendation;
        await query.ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Content, json)
            .SetProperty(row => row.AmendmentCount, stored.AmendmentCount + 1)
            .SetProperty(row => row.AmendedAt, context.Now)
            .SetProperty(row => row.FirstRecommendation, first));

        // The log outlives the candidate's data, so it doesn't say what changed.
        await context.WriteAuditEntry(TeamAction.AmendedScorecard, candidate);
    }

    private static Refusal? FindRefusal(Scorecard scorecard, LiveInterviewRow interview)
    {
        var texts = scorecard.Answers.Select(answer => answer.Notes).Append(scorecard.Summary);
        if (texts.Any(text => text.Length > MaxNotesLength))
        {
            return new TeamRefusal.NotesTooLong(MaxNotesLength);
        }

        var items = LiveInterviewItem.Deserialize(interview.Items);
        var isValid = Enum.IsDefined(scorecard.Recommendation) && scorecard.Answers.Length == items.Length
            && scorecard.Answers.Zip(items).All(pair => pair.First.IsValidFor(pair.Second));
        return isValid ? null : new TeamRefusal.InvalidChoice();
    }

    private async Task<List<LiveInterview>> Load(
        TeamContext context, IQueryable<LiveInterviewRow> rows, CancellationToken cancel)
    {
        var candidates = context.Db.Candidates.Where(candidate => rows.Any(row => row.CandidateId == candidate.Id));
        var ungraded = await written.ListBlindCandidates(context, candidates, cancel);
        var unscored = await LiveInterviewPanels.ListUnscoredCandidates(context, cancel);
        return await new LiveInterviewReader(context, ungraded, unscored).Load(rows, cancel);
    }
}
