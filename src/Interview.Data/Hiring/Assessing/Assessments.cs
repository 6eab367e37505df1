using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Creates, lists, and updates a team's assessments.</summary>
public sealed class Assessments(TeamAuthorizer authorizer, QuestionSets sets)
{
    /// <summary>The maximum number of candidates who can join through a public link.</summary>
    public const int MaxPublicCandidates = 10_000;

    /// <summary>Publishes a set and creates its assessment.</summary>
    public async Task<Result<Guid>> PublishAndCreate(
        Guid user, Guid teamId, FirstAssessment first, CancellationToken cancel = default)
    {
        await sets.PreloadQuestions(user, teamId, cancel);
        return await authorizer.Write(user, teamId, TeamRight.Curate, context => Add(context, sets, first), cancel);
    }

    /// <summary>Lists a team's assessments, newest first.</summary>
    public Task<IReadOnlyList<Assessment>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<Assessment>>(user, teamId, TeamRight.Read, async context =>
            await SelectAssessments(context.Db, context.QueryAssessments().OrderByDescending(row => row.Id))
                .ToListAsync(cancel), cancel);

    /// <summary>Returns a page of a team's assessments, oldest first.</summary>
    /// <param name="after">
    /// The ID of the last assessment on the previous page, or an empty ID for the first page.
    /// </param>
    /// <param name="size">The maximum number of results.</param>
    public Task<IReadOnlyList<Assessment>?> ListPage(
        Guid user, Guid teamId, Guid after, int size, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<Assessment>>(user, teamId, TeamRight.Read, async context =>
        {
            var rows = context.QueryAssessments().Where(row => row.Id > after).OrderBy(row => row.Id).Take(size);
            return await SelectAssessments(context.Db, rows).ToListAsync(cancel);
        }, cancel);

    /// <summary>Returns an assessment, or null if it doesn't exist or the user can't access it.</summary>
    public Task<Assessment?> Find(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read(
            user,
            teamId,
            TeamRight.Read,
            context => SelectAssessments(context.Db, context.QueryAssessment(assessment)).SingleOrDefaultAsync(cancel),
            cancel);

    /// <summary>Returns the assessment that takes this one's invitations: itself, unless it was replaced.</summary>
    public Task<Assessment?> FindCurrent(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read(
            user,
            teamId,
            TeamRight.Read,
            context =>
                SelectAssessments(context.Db, context.QueryCurrentAssessment(assessment)).SingleOrDefaultAsync(cancel),
            cancel);

    /// <summary>Lists a set's assessments, newest first.</summary>
    public Task<IReadOnlyList<Assessment>?> ListForSet(
        Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<Assessment>?>(user, teamId, TeamRight.Read, async context =>
        {
            if (!await QuestionSets.QuerySet(context, set).AnyAsync(cancel))
            {
                return null;
            }

            var rows = context.QueryAssessments().Where(row => row.SetId == set).OrderByDescending(row => row.Id);
            return await SelectAssessments(context.Db, rows).ToListAsync(cancel);
        }, cancel);

    /// <summary>
    /// Updates an assessment's terms. Once a candidate has started, the time limit, allowed help, and recording
    /// settings can't change.
    /// </summary>
    /// <returns>The changes that invited candidates have to be told.</returns>
    public Task<Result<List<SavedInvitationChange>>> UpdateTerms(
        Guid user,
        Guid teamId,
        Guid assessment,
        AssessmentTerms terms,
        InvitationChangeOptions options,
        CancellationToken cancel = default) =>
        authorizer.Write<List<SavedInvitationChange>>(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            var invited = context.QueryTeamCandidates().Where(row => row.AssessmentId == assessment);
            if (!options.MayShortenDeadlines
                && terms.AreValid
                && await PromisedDeadlines.DoesAnyoneLoseTime(context, invited, terms.ClosesAt))
            {
                return new TeamRefusal.ShortensDeadline();
            }

            return await InvitationChanges.Apply(
                context, invited, options.CanEmail, () => SaveTerms(context, assessment, terms));
        }, cancel);

    /// <summary>Creates a public link that anyone can use to take the assessment, unless it has one.</summary>
    /// <param name="maxCandidates">The candidate limit, from 1 to <see cref="MaxPublicCandidates"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The link's secret key, which is returned only once.</returns>
    public Task<Result<string>> CreatePublicLink(
        Guid user, Guid teamId, Guid assessment, int maxCandidates, CancellationToken cancel = default) =>
        authorizer.Write<string>(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            if (await context.QueryCurrentAssessment(assessment).AnyAsync(row => row.OpenKeyHash != null))
            {
                return new TeamRefusal.PublicLinkExists();
            }

            return await IssuePublicLink(context, assessment, maxCandidates);
        }, cancel);

    /// <summary>Creates a public link like <see cref="CreatePublicLink"/>. The previous one stops working.</summary>
    public Task<Result<string>> ReplacePublicLink(
        Guid user, Guid teamId, Guid assessment, int maxCandidates, CancellationToken cancel = default) =>
        authorizer.Write(
            user, teamId, TeamRight.Curate, context => IssuePublicLink(context, assessment, maxCandidates), cancel);

    /// <summary>Revokes the public link. Candidates who already signed up keep their personal links.</summary>
    public Task<Result<Done>> RevokePublicLink(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Write(
            user,
            teamId,
            TeamRight.Curate,
            context => SetLink(context, assessment, hash: null, maxCandidates: 0),
            cancel);

    /// <summary>Publishes a set if necessary, and creates its assessment in the caller's transaction.</summary>
    internal static async Task<Result<Guid>> Add(TeamContext context, QuestionSets sets, FirstAssessment first)
    {
        await context.Lock();
        if (first.OpenTest is { } open)
        {
            return await context.FindInvitationTarget(open);
        }

        if (!first.Terms.AreValid)
        {
            return new TeamRefusal.InvalidTerms();
        }

        if (first.SetId is not { } set)
        {
            var created = await sets.PublishNew(context, first.Set);
            return created switch
            {
                Refusal refusal => refusal,
                Guid id => await Add(context, id, version: 1, first.Terms),
            };
        }

        if (first.Version is { } version)
        {
            return await Add(context, set, version, first.Terms);
        }

        return await sets.EnsurePublished(context, set) switch
        {
            Refusal refusal => refusal,
            int published => await Add(context, set, published, first.Terms),
        };
    }

    /// <summary>Creates an assessment in the caller's transaction.</summary>
    internal static async Task<Result<Guid>> Add(TeamContext context, Guid set, int version, AssessmentTerms terms)
    {
        if (!terms.AreValid)
        {
            return new TeamRefusal.InvalidTerms();
        }

        if (await QuestionSets.FindVersion(context, set, version, CancellationToken.None) is null)
        {
            return new Refusal.NotFound();
        }

        if (await context.Db.IsSetArchived(set))
        {
            return new TeamRefusal.SetArchived();
        }

        var id = Guid.CreateVersion7(context.Now);
        context.Db.Assessments.Add(new AssessmentRow
        {
            Id = id,
            TeamId = context.TeamId,
            SetId = set,
            Version = version,
            Terms = terms,
            HasOneReviewer = true,
        });
        var setRow = await QuestionSets.QuerySet(context, set).SingleAsync();
        var detail = $"version {version} of “{setRow.Title}”";
        await context.WriteAuditEntry(
            TeamAction.CreatedAssessment, id, new AuditDetails { Assessment = id, Detail = detail });
        return id;
    }

    private static async Task<Result<Done>> SaveTerms(TeamContext context, Guid assessment, AssessmentTerms terms)
    {
        var row = await context.QueryAssessment(assessment).SingleOrDefaultAsync();
        if (row is null)
        {
            return new Refusal.NotFound();
        }

        if (!terms.AreValid)
        {
            return new TeamRefusal.InvalidTerms();
        }

        var invited = context.Db.Candidates.Where(candidate => candidate.AssessmentId == assessment);
        if (!terms.HasSameRules(row.Terms) && await invited.AnyAsync(candidate => candidate.SessionId != null))
        {
            return new TeamRefusal.RulesLocked();
        }

        await context.QueryAssessment(assessment).ExecuteUpdateAsync(rows => rows
            .SetProperty(it => it.Terms, terms)
            .SetProperty(it => it.IsClosed, row.IsClosed && terms.ClosesAt <= context.Now));
        await context.WriteAuditEntry(TeamAction.ChangedAssessment, assessment, TermsDiff.Compare(row.Terms, terms));
        if (terms.OpensAt > row.Terms.OpensAt)
        {
            var waiting = invited.Where(candidate => candidate.SessionId == null && candidate.Deadline != null);
            await InvitationStore.Apply(
                context.Db, waiting, context.Now, invitation => invitation.Reschedule(), context);
        }

        return new Done();
    }

    private static async Task<Result<string>> IssuePublicLink(
        TeamContext context, Guid assessment, int maxCandidates)
    {
        if (maxCandidates is < 1 or > MaxPublicCandidates)
        {
            return new TeamRefusal.InvalidCandidateLimit(MaxPublicCandidates);
        }

        var target = await context.FindInvitationTarget(assessment);
        if (target is Refusal refusal)
        {
            return refusal;
        }

        var key = LinkKey.Generate();
        var result = await SetLink(context, assessment, LinkKey.Hash(key), maxCandidates);
        return result.Map(_ => key);
    }

    private static async Task<Result<Done>> SetLink(
        TeamContext context, Guid assessment, string? hash, int maxCandidates)
    {
        await context.Lock();
        var updated = await context.QueryCurrentAssessment(assessment).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.OpenKeyHash, hash)
            .SetProperty(row => row.OpenMost, maxCandidates));
        if (updated == 0)
        {
            return new Refusal.NotFound();
        }

        // A restore replays these entries, and its backup may have the link on an earlier assessment.
        foreach (var id in await context.Db.QuerySeries(assessment).ToListAsync())
        {
            await context.WriteAuditEntry(TeamAction.ChangedPublicLink, id, $"{maxCandidates}");
        }

        return new Done();
    }

    private static IQueryable<Assessment> SelectAssessments(InterviewDb db, IQueryable<AssessmentRow> rows) =>
        rows.Select(row => new Assessment(
            row.Id,
            row.SetId,
            row.UpdatedVersion ?? row.Version,
            row.Terms,
            row.OpenKeyHash == null ? (int?)null : row.OpenMost,
            db.Candidates.Count(invited =>
                invited.AssessmentId == row.Id && invited.KeyHash != null && !invited.IsColleague),
            db.Candidates.Count(started =>
                started.AssessmentId == row.Id && started.SessionId != null && !started.IsColleague))
        {
            ReplacedBy = row.ReplacedBy,
            IsArchived = db.QuestionSets.Any(set => set.Id == row.SetId && set.IsArchived),
        });
}
