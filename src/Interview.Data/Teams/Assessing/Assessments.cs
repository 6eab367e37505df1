using Interview.Data.Model;
using Interview.Data.Teams.Marking;
using Interview.Data.Teams.Sets;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Assessing;

/// <summary>What organizations ask candidates, and on which terms.</summary>
public sealed class Assessments
{
    /// <summary>The most candidates that a public link can bring.</summary>
    public const int OpenMost = 10_000;

    private readonly TeamAuthorizer _authorizer;
    private readonly QuestionSets _sets;

    internal Assessments(TeamAuthorizer authorizer, QuestionSets sets)
    {
        _authorizer = authorizer;
        _sets = sets;
    }

    /// <summary>Sets up an assessment with a published version; null where there is none, or for bad terms.</summary>
    public Task<Guid?> Create(
        Guid user,
        Guid organization,
        Guid set,
        int version,
        AssessmentTerms terms,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Curate, work => Add(work, set, version, terms), cancel);

    /// <summary>Publishes a set and creates its assessment. Null if either is invalid, or approval is needed.</summary>
    public async Task<Guid?> PublishAndCreate(
        Guid user, Guid organization, FirstAssessment first, CancellationToken cancel = default)
    {
        await _sets.PreloadQuestions(user, organization, cancel);
        return await _authorizer.Write(user, organization, TeamRight.Curate, work => Add(work, _sets, first), cancel);
    }

    /// <summary>The assessments of an organization, the newest first.</summary>
    public Task<IReadOnlyList<Assessment>?> Of(Guid user, Guid organization, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<Assessment>>(user, organization, TeamRight.Read, async work =>
            await SelectAssessments(work.Db, work.QueryAssessments().OrderByDescending(row => row.Id))
                .ToListAsync(cancel), cancel);

    /// <summary>A page of the assessments of an organization, the oldest first.</summary>
    /// <param name="user">Who reads.</param>
    /// <param name="organization">The organization.</param>
    /// <param name="after">The last assessment on the page before, or an empty id.</param>
    /// <param name="size">How many at most.</param>
    public Task<IReadOnlyList<Assessment>?> Page(
        Guid user, Guid organization, Guid after, int size, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<Assessment>>(user, organization, TeamRight.Read, async work =>
            await SelectAssessments(work.Db, work.QueryAssessments()
                .Where(row => row.Id > after).OrderBy(row => row.Id).Take(size))
                .ToListAsync(cancel), cancel);

    /// <summary>An assessment.</summary>
    public Task<Assessment?> Find(
        Guid user, Guid organization, Guid assessment, CancellationToken cancel = default) =>
        _authorizer.Read(
            user,
            organization,
            TeamRight.Read,
            work => SelectAssessments(work.Db, work.QueryAssessment(assessment)).SingleOrDefaultAsync(cancel),
            cancel);

    /// <summary>Changes the terms. Once somebody has started, the time and what is recorded stay.</summary>
    public Task<bool> Change(
        Guid user, Guid organization, Guid assessment, AssessmentTerms terms, CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Curate, async work =>
        {
            var row = await work.QueryAssessment(assessment).SingleOrDefaultAsync();
            if (row is null || !terms.AreGood)
            {
                return false;
            }

            var invited = work.Db.Candidates.Where(candidate => candidate.AssessmentId == assessment);
            if (!terms.HasSameRules(row.Terms) && await invited.AnyAsync(candidate => candidate.SessionId != null))
            {
                return false;
            }

            await work.QueryAssessment(assessment).ExecuteUpdateAsync(rows => rows
                .SetProperty(it => it.Terms, terms)
                .SetProperty(it => it.IsClosed, row.IsClosed && terms.ClosesAt <= work.Now));
            await work.WriteAuditEntry(TeamAct.ChangedAssessment, assessment, TermsDiff.Compare(row.Terms, terms));
            if (terms.OpensAt > row.Terms.OpensAt)
            {
                var waiting = invited.Where(candidate => candidate.SessionId == null && candidate.Deadline != null);
                await InvitationStore.Apply(work.Db, waiting, work.Now, invitation => invitation.Reschedule(), work);
            }

            return true;
        }, cancel);

    /// <summary>Makes a link by which anybody can take part, in the place of an earlier one.</summary>
    /// <param name="user">Who makes it.</param>
    /// <param name="organization">Whose assessment it is.</param>
    /// <param name="assessment">The assessment.</param>
    /// <param name="most">How many candidates it can bring, from 1 to <see cref="OpenMost"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The secret part of the link, which is told only here.</returns>
    public Task<string?> OpenToAll(
        Guid user, Guid organization, Guid assessment, int most, CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Curate, async work =>
        {
            var key = LinkKey.Generate();
            var isOpen = most is >= 1 and <= OpenMost && await SetLink(work, assessment, LinkKey.Hash(key), most);
            return isOpen ? key : null;
        }, cancel);

    /// <summary>Ends the link by which anybody can take part; whoever has used it keeps their own.</summary>
    public Task<bool> CloseToAll(
        Guid user, Guid organization, Guid assessment, CancellationToken cancel = default) =>
        _authorizer.Write(
            user, organization, TeamRight.Curate, work => SetLink(work, assessment, hash: null, most: 0), cancel);

    /// <summary>Publishes a set if necessary, and sets up its assessment in the transaction of a member.</summary>
    internal static async Task<Guid?> Add(TeamContext work, QuestionSets sets, FirstAssessment first)
    {
        await work.Lock();
        if (!first.Terms.AreGood || (first.SetId ?? await sets.PublishNew(work, first.Set)) is not { } set)
        {
            return null;
        }

        var version = first.SetId is null ? 1 : first.Version ?? await sets.EnsurePublished(work, set);
        return version is null ? null : await Add(work, set, version.Value, first.Terms);
    }

    /// <summary>Sets up an assessment in the transaction of a member.</summary>
    internal static async Task<Guid?> Add(TeamContext work, Guid set, int version, AssessmentTerms terms)
    {
        if (!terms.AreGood || await QuestionSets.FindVersion(work, set, version, CancellationToken.None) is null)
        {
            return null;
        }

        var id = Guid.CreateVersion7(work.Now);
        work.Db.Assessments.Add(new AssessmentRow
        {
            Id = id,
            OrganizationId = work.Organization,
            SetId = set,
            Version = version,
            Terms = terms,
            HasOneReviewer = await Graders.HasSingleGrader(work),
        });
        var asks = $"version {version} of “{(await QuestionSets.QuerySet(work, set).SingleAsync()).Title}”";
        await work.WriteAuditEntry(TeamAct.CreatedAssessment, id, new AuditDetails { Assessment = id, Detail = asks });
        return id;
    }

    private static async Task<bool> SetLink(TeamContext work, Guid assessment, string? hash, int most) =>
        await work.QueryAssessment(assessment).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.OpenKeyHash, hash)
            .SetProperty(row => row.OpenMost, most)) == 1
        && await work.WriteAuditEntry(TeamAct.ChangedPublicLink, assessment, $"{most}");

    private static IQueryable<Assessment> SelectAssessments(InterviewDb db, IQueryable<AssessmentRow> rows) =>
        rows.Select(row => new Assessment(
            row.Id,
            row.SetId,
            row.Version,
            row.Terms,
            row.OpenKeyHash == null ? (int?)null : row.OpenMost,
            db.Candidates.Count(
                candidateRow =>
                    candidateRow.AssessmentId == row.Id && candidateRow.KeyHash != null && !candidateRow.IsColleague),
            db.Candidates.Count(
                candidateRow => candidateRow.AssessmentId == row.Id
                    && candidateRow.SessionId != null
                    && !candidateRow.IsColleague)));
}
