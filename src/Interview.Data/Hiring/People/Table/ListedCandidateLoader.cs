using Interview.Data.Hiring.Assessing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.People.Table;

/// <summary>Puts each person's stages together.</summary>
internal sealed class ListedCandidateLoader(TeamContext context, StageReader reader, CancellationToken cancel)
{
    /// <summary>Groups stages by person. A test that the member grades blind stays by itself.</summary>
    /// <param name="firstRecords">From <see cref="CandidateIdentity.MapToFirstRecords"/>.</param>
    public static List<HiringStage[]> GroupByPerson(
        IEnumerable<HiringStage> stages, Dictionary<Guid, Guid> firstRecords)
    {
        return [.. stages.OrderBy(stage => stage.Id).GroupBy(GetKey, (_, person) => person.ToArray())];

        (Guid Record, bool IsAnonymous) GetKey(HiringStage stage) => stage is TestStage { IsAnonymous: true }
            ? (stage.Record, true)
            : (firstRecords.GetValueOrDefault(stage.Record, stage.Record), false);
    }

    /// <summary>Loads the other stages of the people in a ranking. Most have none, so it asks only for some.</summary>
    /// <param name="firstRecords">From <see cref="CandidateIdentity.MapToFirstRecords"/>.</param>
    public async Task<List<HiringStage>> ListOtherStages(
        List<HiringStage> ranked, Dictionary<Guid, Guid> firstRecords)
    {
        var people = ranked.Select(stage => firstRecords.GetValueOrDefault(stage.Record, stage.Record)).ToHashSet();
        var interviewed = await context.QueryInterviews().Select(row => row.CandidateId).ToListAsync(cancel);
        var records = firstRecords.Keys.Union(interviewed)
            .Where(record => people.Contains(firstRecords.GetValueOrDefault(record, record)))
            .ToList();
        if (records.Count == 0)
        {
            return [];
        }

        var stages = await reader.ListForRecords(records);
        return [.. stages.ExceptBy(ranked.Select(stage => stage.Id), stage => stage.Id)];
    }

    /// <summary>Loads the other stages and the invitations of the people on one page.</summary>
    public async Task<List<ListedCandidate>> Load(List<ListedCandidate> page)
    {
        var ids = await CandidateIdentity.ListRecords(context, page.ConvertAll(row => row.Main.Record));
        var records = context.Db.Candidates.Where(row => ids.Contains(row.Id));
        var stages = TestStage.LeaveToInterviews(
            [.. page.Select(row => row.Main).UnionBy(await reader.ListForRecords(ids), stage => stage.Id)]);
        var people = GroupByPerson(stages, await CandidateIdentity.MapToFirstRecords(context, records));
        var listed = page.ConvertAll(row =>
            row with { Stages = people.Single(person => person.Any(stage => stage.Id == row.Main.Id)) });
        if (!context.Role.Allows(TeamRight.Curate))
        {
            return listed;
        }

        var invitations = await InvitationRecord.Query(context.Db, records, context.Now)
            .ToDictionaryAsync(invitation => invitation.Row.Id, cancel);
        return await MarkDuplicates(listed.ConvertAll(person => AddInvitations(person, invitations)));
    }

    private async Task<List<ListedCandidate>> MarkDuplicates(List<ListedCandidate> people)
    {
        var emails = people.Where(person => person.HasUnprovenEmail).Select(person => person.Main.Email).ToList();
        if (emails.Count == 0)
        {
            return people;
        }

        var records = await CandidateAddresses.Query(context.QueryTeamCandidates(), emails).ToListAsync(cancel);
        return people.ConvertAll(person => person with
        {
            MayBeDuplicate = person.HasUnprovenEmail && records.Exists(record =>
                record.HasEmail(person.Main.Email) && person.Stages.All(stage => stage.Record != record.Id)),
        });
    }

    private ListedCandidate AddInvitations(ListedCandidate person, Dictionary<Guid, InvitationRecord> invitations)
    {
        var open = person.Stages.Where(stage =>
            stage is InvitedStage or TestStage { Result.ReopenedMinutes: not null, IsDecidable: true });
        var records = Find(person.Stages).ToList();
        return person with
        {
            Invitations = [.. Find(open).Select(invitation => invitation.ToCandidate(context.Now))],
            HasSharedEmail = records.Count > 0 && records.TrueForAll(record => record.Row.HasSharedEmail),
            HasUnprovenEmail = records.Count > 0 && records.TrueForAll(record => record.Row.HasUnprovenEmail),
        };

        IEnumerable<InvitationRecord> Find(IEnumerable<HiringStage> stages) =>
            stages.Select(stage => invitations.GetValueOrDefault(stage.Record)).OfType<InvitationRecord>();
    }
}
