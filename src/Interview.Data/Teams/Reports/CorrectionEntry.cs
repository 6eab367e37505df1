using System.Collections.Immutable;
using System.Text.Json;
using Interview.Data.Model;

namespace Interview.Data.Teams.Reports;

/// <summary>A correction as it's stored.</summary>
/// <param name="CorrectedHash">The text that marks the answers.</param>
/// <param name="Same">
/// The reworded parts that are the same: old place to new place. Null where an earlier version matched all by place.
/// </param>
/// <param name="Reason">Why it was made.</param>
/// <param name="DecisionId">The id of each <see cref="DecisionRow"/> by which it reopened a decision.</param>
internal sealed record CorrectionEntry(
    string CorrectedHash, IReadOnlyDictionary<int, int>? Same, string Reason, Guid DecisionId)
{
    /// <summary>The entries of a question, oldest first.</summary>
    public static ImmutableArray<CorrectionEntry> Read(CorrectionRow row) => row.Entries is { } json
        ? JsonSerializer.Deserialize<ImmutableArray<CorrectionEntry>>(json)
        : [new CorrectionEntry(row.CorrectedHash, Same: null, Reason: "", Guid.Empty)];

    public static string Written(IEnumerable<CorrectionEntry> entries) => JsonSerializer.Serialize(entries);
}
