namespace Interview.Data.Accounts;

/// <summary>Tells an operator which hiring team holds data about a candidate.</summary>
/// <param name="Team">The team's name.</param>
/// <param name="Assessment">The assessment's title.</param>
/// <param name="Number">The candidate's number in it.</param>
/// <param name="KeepUntil">When the data is deleted automatically.</param>
/// <param name="Owners">The team's owners, who can export or delete it earlier.</param>
public sealed record CandidateDataHolder(
    string Team, string Assessment, int Number, DateTimeOffset KeepUntil, IReadOnlyList<Account> Owners);
