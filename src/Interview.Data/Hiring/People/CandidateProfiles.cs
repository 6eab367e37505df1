using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Webhooks;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.People;

/// <summary>Finds, corrects, and merges a team's candidates as people.</summary>
public sealed class CandidateProfiles(TeamAuthorizer authorizer, WrittenAnswers written)
{
    private const int MaxSimilarRecords = 20;

    /// <summary>Lists the people whom the member can see, newest first.</summary>
    public Task<IReadOnlyList<CandidateProfile>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<CandidateProfile>>(user, teamId, TeamRight.Read, async context =>
        {
            var rows = context.QueryTeamCandidates();
            var reader = await ProfileReader.Load(context, rows, written, cancel);
            var profiles = (await CandidateIdentity.ListPeople(context, rows)).SelectMany(reader.ListProfiles);
            return [.. profiles.OrderByDescending(profile => profile.Records[0].Id)];
        }, cancel);

    /// <summary>Returns the person who has a record, or null if the member can't see that record.</summary>
    public Task<CandidateProfile?> Find(
        Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var ids = await CandidateIdentity.ListRecords(context, candidate);
            var rows = context.QueryTeamCandidates().Where(row => ids.Contains(row.Id));
            var reader = await ProfileReader.Load(context, rows, written, cancel);
            return reader.ListProfiles(ids).Find(profile => profile.Records.Any(record => record.Id == candidate));
        }, cancel);

    /// <summary>Lists the latest few people who have an email address, or a name like the given one.</summary>
    /// <param name="search">A name or an email address.</param>
    public Task<IReadOnlyList<CandidateProfile>?> ListSimilar(
        Guid user, Guid teamId, string search, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<CandidateProfile>>(user, teamId, TeamRight.Read, async context =>
        {
            var matches = search.Contains('@', StringComparison.Ordinal)
                ? await ListRecordsWithAddress(context, search)
                : await ListSimilarRecords(context, search, cancel);
            var ids = await CandidateIdentity.ListRecords(context, matches);
            var rows = context.QueryTeamCandidates().Where(row => ids.Contains(row.Id));
            var reader = await ProfileReader.Load(context, rows, written, cancel);

            // A hidden name must not be found by guessing it.
            var profiles = (await CandidateIdentity.ListPeople(context, rows)).SelectMany(reader.ListProfiles)
                .Where(profile => profile.Main.Name is not null);
            return [.. profiles.OrderByDescending(profile => profile.Records[0].Id)];
        }, cancel);

    /// <summary>Lists those whose address has only other names, in the team or earlier in the list.</summary>
    public Task<IReadOnlyList<NameConflict>?> ListNameConflicts(
        Guid user, Guid teamId, IReadOnlyList<NewCandidate> people, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<NameConflict>>(user, teamId, TeamRight.Curate, async context =>
        {
            var emails = people.Select(person => person.Email);
            var known = await CandidateAddresses.Query(context.QueryTeamCandidates().ExceptUnproven(), emails)
                .OrderBy(row => row.HasSharedEmail).ThenBy(row => row.Id)
                .Select(row => new NewCandidate(row.Name!, row.Email!, 0))
                .ToListAsync(cancel);
            return [.. NameConflict.List(known, people)];
        }, cancel);

    /// <summary>Corrects a record's address, also in the records with the same name and address.</summary>
    public Task<Result<Done>> CorrectEmail(
        Guid user, Guid teamId, Guid candidate, string email, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            if (!await HasName(context, candidate))
            {
                return new Refusal.NotFound();
            }

            if (!CandidateAddresses.IsValid(email))
            {
                return new TeamRefusal.InvalidPerson();
            }

            // Splitting a person would show an interviewer the decisions in the other records.
            if ((await LiveInterviewPanels.ListUnscoredCandidates(context, CancellationToken.None)).Contains(candidate))
            {
                return new TeamRefusal.ScorecardRequired();
            }

            var withAddress = await CandidateIdentity.ListRecords(context, email);
            var affected = await CandidateIdentity.ListRecords(context, [candidate, .. withAddress]);
            await DecisionEvents.PublishChanges(context, affected, () =>
                CorrectedAddresses.Apply(context, affected, () => SetEmail(context, candidate, email.Trim())));
            return new Done();
        }, cancel);

    /// <summary>Corrects a person's name in all of their records.</summary>
    public Task<Result<Done>> Rename(
        Guid user, Guid teamId, Guid candidate, string name, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            if (!await HasName(context, candidate))
            {
                return new Refusal.NotFound();
            }

            if (!Candidates.IsValid(new NewCandidate(name, Email: "")))
            {
                return new TeamRefusal.InvalidCandidateName();
            }

            var ids = await CandidateIdentity.ListRecords(context, candidate);
            await SetName(context, ids, name.Trim(), loggedByCaller: candidate);
            await context.WriteAuditEntry(TeamAction.RenamedCandidate, candidate);
            return new Done();
        }, cancel);

    /// <summary>Merges two people under the first one's name. Each record keeps its ID and its address.</summary>
    public Task<Result<Done>> Merge(
        Guid user, Guid teamId, Guid candidate, Guid duplicate, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            if (!await HasName(context, candidate) || !await HasName(context, duplicate))
            {
                return new Refusal.NotFound();
            }

            if ((await CandidateIdentity.ListRecords(context, candidate)).Contains(duplicate))
            {
                return new Done();
            }

            var ids = await CandidateIdentity.ListRecords(context, [candidate, duplicate]);

            // An interviewer can't change whose decisions are hidden from them.
            if ((await LiveInterviewPanels.ListUnscoredCandidates(context, CancellationToken.None)).Overlaps(ids))
            {
                return new TeamRefusal.ScorecardRequired();
            }

            var name = await context.QueryCandidate(candidate).Select(row => row.Name!).SingleAsync();
            await DecisionEvents.PublishChanges(context, ids, () => CandidateIdentity.Link(context.Db, ids));
            await SignUpProofs.ProveByMerge(context, ids);
            await SetName(context, ids, name, loggedByCaller: duplicate);
            await context.WriteAuditEntry(TeamAction.MergedCandidates, duplicate);
            return new Done();
        }, cancel);

    private static async Task<List<Guid>> ListRecordsWithAddress(TeamContext context, string email) =>
    [
        .. await CandidateIdentity.ListRecords(context, email),
        .. await CandidateIdentity.ListUnprovenRecords(context, email),
    ];

    private static async Task<List<Guid>> ListSimilarRecords(TeamContext context, string name, CancellationToken cancel)
    {
        var similar = new SimilarNames(name);
        var rows = await context.QueryTeamCandidates().Where(row => row.Name != null && !row.IsColleague)
            .OrderByDescending(row => row.Id)
            .Select(row => new { row.Id, row.Name })
            .ToListAsync(cancel);
        return [.. rows.Where(row => similar.Matches(row.Name!)).Take(MaxSimilarRecords).Select(row => row.Id)];
    }

    private static async Task SetEmail(TeamContext context, Guid candidate, string email)
    {
        var ids = await CandidateIdentity.ListRecords(context, candidate);
        var records = await context.Db.Candidates.Where(row => ids.Contains(row.Id)).ToListAsync();
        var chosen = records.Single(row => row.Id == candidate);
        var key = CandidateAddresses.ToPersonKey(chosen.Name!, chosen.Email!);
        var corrected = await CandidateAddresses.MarkShared(context.Db, [chosen with { Email = email }]);
        records.RemoveAll(row => row.Email == email || CandidateAddresses.ToPersonKey(row.Name!, row.Email!) != key);
        foreach (var record in records)
        {
            await InvitationStore.SetEmail(context.QueryCandidate(record.Id), email, corrected[0].HasSharedEmail);
            await context.WriteAuditEntry(TeamAction.CorrectedEmail, record.Id);
        }
    }

    private static Task<bool> HasName(TeamContext context, Guid candidate) =>
        context.QueryCandidate(candidate).AnyAsync(row => row.Name != null && !row.IsColleague);

    /// <summary>Renames records and logs each one, because audit entries invalidate a test's cached results.</summary>
    private static async Task SetName(TeamContext context, List<Guid> ids, string name, Guid loggedByCaller)
    {
        var records = context.Db.Candidates.Where(row => ids.Contains(row.Id));
        var renamed = await records.Where(row => row.Name != null && row.Name != name && row.Id != loggedByCaller)
            .Select(row => row.Id)
            .ToListAsync();
        await InvitationStore.SetName(records, name);
        foreach (var record in renamed)
        {
            await context.WriteAuditEntry(TeamAction.RenamedCandidate, record);
        }
    }
}
