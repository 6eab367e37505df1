using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.People;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Rounds;

/// <summary>Puts each person's rounds together.</summary>
internal sealed class ListedCandidateLoader(TeamContext work, RoundReader reader, CancellationToken cancel)
{
    /// <summary>Groups rounds by person. A test that the member grades blind stays by itself.</summary>
    /// <param name="firstRecords">From <see cref="CandidateIdentity.MapToFirstRecords"/>.</param>
    public static List<CandidateRound[]> GroupByPerson(
        IEnumerable<CandidateRound> rounds, Dictionary<Guid, Guid> firstRecords)
    {
        return [.. rounds.OrderBy(round => round.Id).GroupBy(GetKey, (_, person) => person.ToArray())];

        (Guid Record, bool IsAnonymous) GetKey(CandidateRound round) => round is TestRound { IsAnonymous: true }
            ? (round.Record, true)
            : (firstRecords.GetValueOrDefault(round.Record, round.Record), false);
    }

    /// <summary>Loads the other rounds of the people in a ranking. Most have none, so it asks only for some.</summary>
    /// <param name="firstRecords">From <see cref="CandidateIdentity.MapToFirstRecords"/>.</param>
    public async Task<List<CandidateRound>> ListOtherRounds(
        List<CandidateRound> ranked, Dictionary<Guid, Guid> firstRecords)
    {
        var people = ranked.Select(round => firstRecords.GetValueOrDefault(round.Record, round.Record)).ToHashSet();
        var interviewed = await work.QueryInterviews().Select(row => row.CandidateId).ToListAsync(cancel);
        var records = firstRecords.Keys.Union(interviewed)
            .Where(record => people.Contains(firstRecords.GetValueOrDefault(record, record)))
            .ToList();
        if (records.Count == 0)
        {
            return [];
        }

        var rounds = await reader.ListForRecords(records);
        return [.. rounds.ExceptBy(ranked.Select(round => round.Id), round => round.Id)];
    }

    /// <summary>Loads the other rounds and the invitations of the people on one page.</summary>
    public async Task<List<ListedCandidate>> Load(List<ListedCandidate> page)
    {
        var ids = await CandidateIdentity.ListRecords(work, page.ConvertAll(row => row.Main.Record));
        var records = work.Db.Candidates.Where(row => ids.Contains(row.Id));
        var rounds = TestRound.LeaveToInterviews(
            [.. page.Select(row => row.Main).UnionBy(await reader.ListForRecords(ids), round => round.Id)]);
        var people = GroupByPerson(rounds, await CandidateIdentity.MapToFirstRecords(work, records));
        var listed = page.ConvertAll(row =>
            row with { Rounds = people.Single(person => person.Any(round => round.Id == row.Main.Id)) });
        if (!work.Role.Allows(TeamRight.Curate))
        {
            return listed;
        }

        var invitations = await InvitationRecord.Query(work.Db, records, work.Now)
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

        var records = await CandidateAddresses.Query(work.QueryTeamCandidates(), emails).ToListAsync(cancel);
        return people.ConvertAll(person => person with
        {
            MayBeDuplicate = person.HasUnprovenEmail && records.Exists(record =>
                record.HasEmail(person.Main.Email) && person.Rounds.All(round => round.Record != record.Id)),
        });
    }

    private ListedCandidate AddInvitations(ListedCandidate person, Dictionary<Guid, InvitationRecord> invitations)
    {
        var open = person.Rounds.Where(round =>
            round is InvitedRound or TestRound { Result.ReopenedMinutes: not null, IsDecidable: true });
        var records = Find(person.Rounds).ToList();
        return person with
        {
            Invitations = [.. Find(open).Select(invitation => invitation.ToCandidate(work.Now))],
            HasSharedEmail = records.Count > 0 && records.TrueForAll(record => record.Row.HasSharedEmail),
            HasUnprovenEmail = records.Count > 0 && records.TrueForAll(record => record.Row.HasUnprovenEmail),
        };

        IEnumerable<InvitationRecord> Find(IEnumerable<CandidateRound> rounds) =>
            rounds.Select(round => invitations.GetValueOrDefault(round.Record)).OfType<InvitationRecord>();
    }
}
