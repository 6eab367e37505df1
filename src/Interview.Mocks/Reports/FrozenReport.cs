using System.Collections.Immutable;

namespace Interview.Mocks.Reports;

/// <summary>A finished interview's report as plain text, which is shown as it is and never graded again.</summary>
/// <param name="Headline">The result in one line, or an empty string if there's none.</param>
public sealed record FrozenReport(string Title, string Headline, ImmutableArray<FrozenSection> Sections);

/// <summary>A part of a report, such as a stage's points or the transcript.</summary>
/// <param name="Score">The part's score as shown, such as "3 of 4", or an empty string.</param>
public sealed record FrozenSection(string Title, string Score, ImmutableArray<FrozenLine> Lines);

/// <summary>A graded point, a note, or a message.</summary>
/// <param name="Label">The grade, or who wrote it, or an empty string.</param>
/// <param name="Quote">What the candidate said about it, or an empty string.</param>
public sealed record FrozenLine(string Label, string Text, string Quote = "");
