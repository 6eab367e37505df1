using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Model;

namespace Interview.Data.Hiring.Reports;

/// <summary>A correction as it's stored.</summary>
/// <param name="CorrectedHash">The hash of the question text used for grading.</param>
/// <param name="DecisionId">
/// The ID shared by the <see cref="DecisionRow"/> entries for the decisions that it reopened.
/// </param>
internal sealed record CorrectionEntry(string CorrectedHash, string Reason, Guid DecisionId)
{
    /// <summary>
    /// The other wordings that a member confirmed for this key: by the hash of one of their texts, the new index of
    /// each reworded part.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyDictionary<string, Dictionary<int, int>>? Confirmed { get; init; }

    /// <summary>Like <see cref="Confirmed"/>, but no one was asked, so these count only until a review.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyDictionary<string, Dictionary<int, int>>? Assumed { get; init; }

    /// <summary>Scores that may be wrong, by their answer's fingerprint. They stand until a review.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyDictionary<string, double>? DoubtfulScores { get; init; }

    /// <summary>Whether the team reviewed the question's scores.</summary>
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
    public static ImmutableArray<CorrectionEntry> Deserialize(CorrectionRow row) =>
        JsonSerializer.Deserialize<ImmutableArray<CorrectionEntry>>(row.Entries!);

    public static string Serialize(IEnumerable<CorrectionEntry> entries) => JsonSerializer.Serialize(entries);
}
