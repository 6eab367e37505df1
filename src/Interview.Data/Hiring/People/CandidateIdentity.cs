using System.Diagnostics.CodeAnalysis;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.People;

/// <summary>Finds the records that belong to one person: those with the same email address, and merged ones.</summary>
/// <remarks>
/// A team has a record for each invitation, and for each interview without one. A colleague's trial, and the record of
/// someone who withdrew by deleting their data, belong to no one. A record that came with a known address and another
/// name connects only to records with both the same address and the same name. An address that was typed into a public
/// link connects nothing until it's proven: see <see cref="SignUpProofs"/>.
/// </remarks>
internal static class CandidateIdentity
{
    /// <summary>Lists the IDs of the given record and of the same person's other records.</summary>
    public static Task<List<Guid>> ListRecords(TeamContext context, Guid candidate) =>
        ListRecords(context, [candidate]);

    /// <summary>Lists the IDs of the given records and of the same people's other records.</summary>
    public static async Task<List<Guid>> ListRecords(TeamContext context, List<Guid> candidates)
    {
        var found = await Load(context, QueryNamed(context).Where(row => candidates.Contains(row.Id)));
        var previousCount = 0;

        // A merged record may have another address, which leads to more records.
        while (found.Count > previousCount)
        {
            previousCount = found.Count;
            var keys = found.Select(record => record.Key).OfType<string>().ToHashSet(StringComparer.Ordinal);
            var people = found.Select(record => record.PersonId).OfType<Guid>().ToList();
            var linked = context.Db.CandidateLinks.Where(link => people.Contains(link.PersonId));
            var merged = QueryNamed(context).Where(row => linked.Any(link => link.CandidateId == row.Id));
            var foundByEmail = await LoadByEmail(context, found.Select(record => record.Email));
            foundByEmail.RemoveAll(record => !keys.Contains(record.Key!));
            var foundByMerge = people.Count == 0 ? [] : await Load(context, merged);
            found = [.. found.Union(foundByEmail).Union(foundByMerge)];
        }

        return [.. candidates.Union(found.Select(record => record.Id))];
    }

    /// <summary>Lists the IDs of all records of the people who have an address, and the name if it's given.</summary>
    public static async Task<List<Guid>> ListRecords(TeamContext context, string email, string? name = null)
    {
        var records = await LoadByEmail(context, [email]);
        records.RemoveAll(record => record.Email != CandidateAddresses.ToKey(email));
        if (name is not null)
        {
            records.RemoveAll(record => SimilarNames.Normalize(record.Name) != SimilarNames.Normalize(name));
        }

        return await ListRecords(context, records.ConvertAll(record => record.Id));
    }

    /// <summary>Lists the IDs of the sign-ups that claim an address, but haven't proven it.</summary>
    public static async Task<List<Guid>> ListUnprovenRecords(TeamContext context, string email)
    {
        var rows = await CandidateAddresses.Query(context.QueryTeamCandidates(), [email]).ToListAsync();
        return [.. rows.Where(row => row.HasUnprovenEmail && row.HasEmail(email)).Select(row => row.Id)];
    }

    /// <summary>Queries the records that were merged or share an address. Any other is a person's only one.</summary>
    [SuppressMessage("Globalization", "CA1304", Justification = "The database runs ToLower.")]
    [SuppressMessage("Globalization", "CA1311", Justification = "The database runs ToLower.")]
    [SuppressMessage("Usage", "MA0011", Justification = "The database runs ToLower.")]
    public static IQueryable<CandidateRow> QueryConnected(TeamContext context)
    {
        var rows = context.QueryTeamCandidates();
        var repeated = rows.GroupBy(row => (row.Email ?? "").Trim().ToLower())
            .Where(same => same.Count() > 1)
            .Select(same => same.Key);
        var merged = context.Db.CandidateLinks.Select(link => link.CandidateId);
        return rows.Where(row => repeated.Contains((row.Email ?? "").Trim().ToLower()) || merged.Contains(row.Id));
    }

    /// <summary>Groups records by person.</summary>
    public static async Task<List<List<Guid>>> ListPeople(TeamContext context, IQueryable<CandidateRow> rows)
    {
        var records = await Load(context, rows.Where(row => row.Name != null && !row.IsColleague));
        var byEmail = records.Where(record => record.Email is not null)
            .GroupBy(record => record.Key!, StringComparer.Ordinal)
            .ToDictionary(group => group.Key, StringComparer.Ordinal);
        var byPerson = records.Where(record => record.PersonId is not null)
            .GroupBy(record => record.PersonId!.Value)
            .ToDictionary(group => group.Key);
        var seen = new HashSet<Identity>();
        var people = new List<List<Guid>>();
        foreach (var first in records)
        {
            if (!seen.Add(first))
            {
                continue;
            }

            // This is a breadth-first search: the list grows as records with the same address or person ID are found.
            List<Identity> person = [first];
            for (var index = 0; index < person.Count; index++)
            {
                if (person[index].Key is { } key && byEmail.Remove(key, out var sameEmail))
                {
                    AddUnseen(person, sameEmail, seen);
                }

                if (person[index].PersonId is { } id && byPerson.Remove(id, out var merged))
                {
                    AddUnseen(person, merged, seen);
                }
            }

            people.Add(person.ConvertAll(record => record.Id));
        }

        return people;
    }

    /// <summary>Maps each record to the first of its person's records, which stands for the person.</summary>
    public static async Task<Dictionary<Guid, Guid>> MapToFirstRecords(
        TeamContext context, IQueryable<CandidateRow> rows) =>
        (await ListPeople(context, rows))
            .SelectMany(person => person, (person, record) => KeyValuePair.Create(record, person[0]))
            .ToDictionary();

    /// <summary>Links records as belonging to one person. The caller passes all of that person's records.</summary>
    public static async Task Link(InterviewDb db, List<Guid> records)
    {
        await db.CandidateLinks.Where(link => records.Contains(link.CandidateId)).ExecuteDeleteAsync();
        var person = Guid.NewGuid();
        var links = records.ConvertAll(record => new CandidateLinkRow { CandidateId = record, PersonId = person });
        db.CandidateLinks.AddRange(links);
        await db.SaveChangesAsync();

        // A later command in the same transaction may link them again.
        links.ForEach(link => db.Entry(link).State = EntityState.Detached);
    }

    /// <summary>Keeps a person's other records together before the one that connects them is deleted.</summary>
    public static async Task PreserveLinks(TeamContext context, Guid deleted)
    {
        if (await context.Db.CandidateLinks.AnyAsync(link => link.CandidateId == deleted))
        {
            await Link(context.Db, await ListRecords(context, deleted));
        }
    }

    private static void AddUnseen(List<Identity> person, IEnumerable<Identity> records, HashSet<Identity> seen)
    {
        foreach (var record in records)
        {
            if (seen.Add(record))
            {
                person.Add(record);
            }
        }
    }

    private static IQueryable<CandidateRow> QueryNamed(TeamContext context) =>
        context.QueryTeamCandidates().Where(row => row.Name != null && !row.IsColleague);

    private static Task<List<Identity>> LoadByEmail(TeamContext context, IEnumerable<string?> emails) =>
        Load(context, CandidateAddresses.Query(context.QueryTeamCandidates().ExceptUnproven(), emails));

    private static async Task<List<Identity>> Load(TeamContext context, IQueryable<CandidateRow> rows)
    {
        var found = await (
            from row in rows
            from link in context.Db.CandidateLinks.Where(link => link.CandidateId == row.Id).DefaultIfEmpty()
            let email = row.IsFromOpenLink && !row.IsEmailProven ? null : row.Email
            select new { row.Id, row.Name, Email = email, row.HasSharedEmail, PersonId = (Guid?)link.PersonId })
            .ToListAsync();
        return found.ConvertAll(row =>
            new Identity(row.Id, row.Name!, CandidateAddresses.ToKey(row.Email), row.HasSharedEmail, row.PersonId));
    }

    private sealed record Identity(Guid Id, string Name, string? Email, bool HasSharedEmail, Guid? PersonId)
    {
        /// <summary>Records with the same key are one person's.</summary>
        public string? Key => HasSharedEmail && Email is not null ? CandidateAddresses.ToPersonKey(Name, Email) : Email;
    }
}
