using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Model;

namespace Interview.Data.Teams.Reports;

/// <summary>A correction as it's stored.</summary>
/// <param name="CorrectedHash">The hash of the question text used for grading.</param>
/// <param name="Same">
/// For <see cref="Format8Scoring"/>, maps the original's parts to this text's. Null if a release matched all parts by
/// position.
/// </param>
/// <param name="DecisionId">
/// The ID shared by the <see cref="DecisionRow"/> entries for the decisions that it reopened.
/// </param>
internal sealed record CorrectionEntry(
    string CorrectedHash, IReadOnlyDictionary<int, int>? Same, string Reason, Guid DecisionId)
{
    /// <summary>
    /// The other wordings that a member confirmed for this key: by the hash of one of their texts, the new index of
    /// each reworded part. Null up to format 8.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ImmutableDictionary<string, Dictionary<int, int>>? Confirmed { get; init; }

    /// <summary>Whether the team reviewed the scores of format 8 or earlier, which ends them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsReview { get; init; }

    /// <summary>Whether the question is excluded from scoring.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLeftOut { get; init; }

    /// <summary>Whether an update removed the question, so that later candidates weren't asked it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRemoved { get; init; }

    /// <summary>The indexes of the correct options, overriding the question's answer key, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<int>? Key { get; init; }

    /// <summary>Returns a question's entries, oldest first.</summary>
    public static ImmutableArray<CorrectionEntry> Deserialize(CorrectionRow row) => row.Entries is { } json
        ? JsonSerializer.Deserialize<ImmutableArray<CorrectionEntry>>(json)
        : [new CorrectionEntry(row.CorrectedHash, Same: null, Reason: "", Guid.Empty)];

    public static string Serialize(IEnumerable<CorrectionEntry> entries) => JsonSerializer.Serialize(entries);
}
