using Interview.Data.Deletions;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Manages the links that share an assessment's results with people outside the team.</summary>
public sealed class ReportLinks(
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    TeamAuthorizer authorizer,
    CohortCache cohorts,
    FrozenInterviews interviews)
{
    /// <summary>The maximum lifetime of a link, in days.</summary>
    public const int MaxDays = 90;

    /// <summary>Creates a link that shares an assessment's results.</summary>
    /// <param name="days">The link's lifetime, from 1 to <see cref="MaxDays"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The link's secret key, which is returned only once.</returns>
    public Task<Result<string>> Share(
        Guid user, Guid teamId, Guid assessment, int days, CancellationToken cancel = default) =>
        authorizer.Write<string>(user, teamId, TeamRight.Curate, async context =>
        {
            if (days is < 1 or > MaxDays)
            {
                return new TeamRefusal.InvalidLifetime(MaxDays);
            }

            if (!await context.QueryAssessment(assessment).AnyAsync())
            {
                return new Refusal.NotFound();
            }

            var key = LinkKey.Generate();
            context.Db.ReportLinks.Add(new ReportLinkRow
            {
                Id = Guid.CreateVersion7(context.Now),
                AssessmentId = assessment,
                KeyHash = LinkKey.Hash(key),
                ExpiresAt = context.Now.AddDays(days),
            });
            await context.WriteAuditEntry(TeamAction.SharedReport, assessment, $"{days}");
            return key;
        }, cancel);

    /// <summary>Lists an assessment's unexpired share links, oldest first.</summary>
    public Task<IReadOnlyList<ReportLink>?> ListForAssessment(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<ReportLink>?>(user, teamId, TeamRight.Curate, async context =>
        {
            if (!await context.QueryAssessment(assessment).AnyAsync(cancel))
            {
                return null;
            }

            var rows = await context.Db.ReportLinks
                .Where(row => row.AssessmentId == assessment && row.ExpiresAt > context.Now)
                .OrderBy(row => row.Id)
                .ToListAsync(cancel);

            // Finding the creators reads the whole audit log.
            if (rows.Count == 0)
            {
                return [];
            }

            var creators = await CreatorLookup.Load(context, cancel);
            return rows.ConvertAll(row => new ReportLink(row.Id, row.ExpiresAt, creators.GetCreator(row)));
        }, cancel);

    /// <summary>Revokes a share link.</summary>
    public Task<Result<Done>> Withdraw(Guid user, Guid teamId, Guid link, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, context => Withdraw(context, link), cancel);

    /// <summary>Returns the shared report for a link, or null if the link is invalid or expired.</summary>
    /// <param name="key">The secret part of the link.</param>
    /// <param name="reader">
    /// The signed-in user, if any. Members with answers left to grade see no more than on their team's pages.
    /// </param>
    public async Task<SharedReport?> Open(string key, Guid? reader, CancellationToken cancel = default)
    {
        var hash = LinkKey.Hash(key);
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var link = await db.ReportLinks.SingleOrDefaultAsync(row => row.KeyHash == hash && row.ExpiresAt > now, cancel);
        if (link is null)
        {
            return null;
        }

        var assessment = await db.Assessments.SingleAsync(row => row.Id == link.AssessmentId, cancel);
        var team = await db.Teams.SingleAsync(row => row.Id == assessment.TeamId, cancel);
        var role = await db.Members
            .Where(row => row.TeamId == team.Id && row.UserId == reader)
            .Select(row => (TeamRole?)row.Role)
            .SingleOrDefaultAsync(cancel);
        var context = new TeamContext(db, reader ?? Guid.Empty, team.Id, role ?? TeamRole.Viewer, now);
        var candidates = db.Candidates.Where(row => row.AssessmentId == assessment.Id);
        var board = role is null
            ? await Scoreboard.LoadForNonMember(cohorts, context with { User = Guid.Empty }, assessment, cancel)
            : await Scoreboard.Load(cohorts, context, assessment, cancel);
        var unnamed = board.Ranking.Where(result => result is { IsForReader: true, Name: null })
            .Select(result => result.Id)
            .ToList();
        var named = candidates.Where(row => !unnamed.Contains(row.Id));
        var ranking = await LatestDecisions.Apply(context, board.Ranking, candidates, cancel);
        return new SharedReport(
            team.Name,
            assessment.Terms.Title,
            link.ExpiresAt,
            [.. ranking.Select(candidate => candidate with { Email = null })],
            [.. await interviews.LoadVisible(context, named, cancel)])
        {
            Scale = board.Scale,
        };
    }

    internal static async Task<Result<Done>> Withdraw(TeamContext context, Guid link)
    {
        if (await QueryForTeam(context).SingleOrDefaultAsync(row => row.Id == link) is not { } linkRow)
        {
            return new Refusal.NotFound();
        }

        var deleted = await QueryForTeam(context).Where(row => row.Id == link).ExecuteDeleteAsync();
        if (deleted == 0)
        {
            return new Refusal.NotFound();
        }

        await DeletionLog.Add(context.Db, DeletionKind.ReportLink, link, context.Now);
        await context.WriteAuditEntry(
            TeamAction.WithdrewReport, link, new AuditDetails { Assessment = linkRow.AssessmentId });
        return new Done();
    }

    internal static IQueryable<ReportLinkRow> QueryForTeam(TeamContext context)
    {
        var teamAssessmentIds = context.Db.Assessments
            .Where(row => row.TeamId == context.TeamId)
            .Select(row => row.Id);
        return context.Db.ReportLinks.Where(row => teamAssessmentIds.Contains(row.AssessmentId));
    }
}

/// <summary>A link to the results of an assessment.</summary>
public sealed record ReportLink(Guid Id, DateTimeOffset ExpiresAt, GrantCreator Maker);
