using System.Collections.Immutable;
using System.Text.Json;

namespace Interview.Mocks.Reports;

/// <summary>A finished interview's report as plain text, which is shown as it is and never graded again.</summary>
/// <param name="Headline">The result in one line, or an empty string if there's none.</param>
public sealed record FrozenReport(string Title, string Headline, ImmutableArray<FrozenSection> Sections)
{
    /// <summary>Reads what <see cref="Serialize"/> wrote.</summary>
    public static FrozenReport Deserialize(string json) =>
        JsonSerializer.Deserialize<FrozenReport>(json, JsonSerializerOptions.Web)!;

    /// <summary>Whether the scores count a point that the candidate graded, according to the points' labels.</summary>
    public bool IncludesOwnGrades()
    {
        var lines = Sections.SelectMany(section => section.Lines).ToList();
        var gradedByOthers = ListGradedBy("Interviewer").Concat(ListGradedBy("AI"));
        return ListGradedBy("Self-assessed").Any()
            || ListGradedBy("Candidate").Except(gradedByOthers, StringComparer.Ordinal).Any();

        IEnumerable<string> ListGradedBy(string grader) => lines
            .Where(line => line.Label.EndsWith($"({grader})", StringComparison.Ordinal))
            .Select(line => line.Text);
    }

    /// <summary>Writes the report as JSON, so the members' names are persisted.</summary>
    public string Serialize() => JsonSerializer.Serialize(this, JsonSerializerOptions.Web);
}

/// <summary>A part of a report, such as a stage's points or the transcript.</summary>
/// <param name="Score">The part's score as shown, such as "3 of 4", or an empty string.</param>
public sealed record FrozenSection(string Title, string Score, ImmutableArray<FrozenLine> Lines)
{
    /// <summary>Whether only the report's owner sees it.</summary>
    public bool IsPrivate { get; init; }
}

/// <summary>A graded point, a note, or a message.</summary>
/// <param name="Label">The grade, or who wrote it, or an empty string.</param>
/// <param name="Quote">What the candidate said about it, or an empty string.</param>
public sealed record FrozenLine(string Label, string Text, string Quote = "");
