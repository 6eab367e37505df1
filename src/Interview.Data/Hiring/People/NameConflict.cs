using Interview.Data.Hiring.Assessing;

namespace Interview.Data.Hiring.People;

/// <summary>A person to invite whose address is known under another name.</summary>
public sealed record NameConflict(NewCandidate Person, string KnownName)
{
    internal static IEnumerable<NameConflict> List(List<NewCandidate> known, IReadOnlyList<NewCandidate> people)
    {
        var byAddress = known.Concat(people)
            .ToLookup(person => CandidateAddresses.ToKey(person.Email), StringComparer.Ordinal);
        var knownKeys = known.Select(GetKey).ToHashSet(StringComparer.Ordinal);
        foreach (var person in people.Distinct().Where(person => !string.IsNullOrWhiteSpace(person.Email)))
        {
            var first = byAddress[CandidateAddresses.ToKey(person.Email)].First();
            if (!knownKeys.Contains(GetKey(person)) && GetKey(first) != GetKey(person))
            {
                yield return new NameConflict(person, first.Name);
            }
        }
    }

    private static string GetKey(NewCandidate person) => CandidateAddresses.ToPersonKey(person.Name, person.Email);
}
