using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.People;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Rounds;

/// <summary>Puts each person's rounds together.</summary>
internal sealed class ListedCandidateLoader(TeamContext work, RoundReader reader, CancellationToken cancel)
{
    /// <summary>Groups rounds by person. A test that the member grades blind stays by itself.</summary>
    /// <param name="records">All records of those people who have more than one.</param>
    public async Task<List<CandidateRound[]>> GroupByPerson(
        IEnumerable<CandidateRound> rounds, IQueryable<CandidateRow> records)
    {
        var firstRecords = (await CandidateIdentity.ListPeople(work, records))
            .SelectMany(person => person.Skip(1), (person, record) => KeyValuePair.Create(record, person[0]))
            .ToDictionary();
        return [.. rounds.GroupBy(GetKey, (_, person) => person.ToArray())];

        (Guid Record, bool IsAnonymous) GetKey(CandidateRound round) => round is TestRound { IsAnonymous: true }
            ? (round.Record, true)
            : (firstRecords.GetValueOrDefault(round.Record, round.Record), false);
    }

    /// <summary>Loads the other rounds and the invitations of the people on one page.</summary>
    public async Task<List<ListedCandidate>> Load(List<CandidateRound> page)
    {
        var ids = await CandidateIdentity.ListRecords(work, page.ConvertAll(round => round.Record));
        var records = work.Db.Candidates.Where(row => ids.Contains(row.Id));
        var rounds = page.UnionBy(await reader.ListForRecords(ids), round => round.Id).OrderBy(round => round.Id);
        var people = await GroupByPerson(rounds, records);
        var listed = page.ConvertAll(main =>
            new ListedCandidate(main, people.Single(person => person.Any(round => round.Id == main.Id))));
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
