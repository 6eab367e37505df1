using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.TeamQuestions;

namespace Interview.Data.Hiring.Reports;

/// <summary>A reviewer's grade for a written answer.</summary>
/// <param name="Index">The question's zero-based position in the attempt.</param>
/// <param name="Found">The zero-based indexes of the rubric points that the answer meets.</param>
public sealed record RubricGrade([property: JsonPropertyName("Place")] int Index, ImmutableArray<int> Found)
{
    /// <summary>The maximum length of a comment, in characters.</summary>
    public const int MaxCommentLength = TeamQuestionStore.MaxCommentLength;

    /// <summary>The reviewer's comment on this answer, if any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Comment { get; init; }

    /// <summary>Whether this is a tie-breaking third grade, after which each rubric point goes by majority.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsThird { get; init; }

    /// <summary>
    /// Determines whether the grade has only valid, distinct rubric points and its comment isn't too long.
    /// </summary>
    internal bool IsValidFor(AttemptItem item) => Found.Distinct().Count() == Found.Length
        && Found.All(point => point >= 0 && point < item.Rubric.Length)
        && (Comment?.Length ?? 0) <= MaxCommentLength;

    internal static ImmutableArray<RubricGrade> Deserialize(string json) =>
        JsonSerializer.Deserialize<ImmutableArray<RubricGrade>>(json);

    internal static string Serialize(IEnumerable<RubricGrade> grades) => JsonSerializer.Serialize(grades);
}
