using System.Collections.Immutable;

namespace Interview.Data.Hiring.Reports;

/// <summary>A request to regrade the answers to one question.</summary>
/// <param name="ContentHash">The hash of the question text that candidates saw.</param>
/// <param name="CorrectedHash">
/// The hash of the currently published text, or of the latest correction's. For a <see cref="Key"/>, it's
/// <see cref="ItemReport.CurrentHash"/>, or empty.
/// </param>
public sealed record CorrectionRequest(string ContentHash, string CorrectedHash)
{
    /// <summary>What the member chose for the preview's <see cref="CorrectionPreview.EarlierTexts"/>.</summary>
    public ImmutableArray<EarlierTextChoice> Choices { get; init; } = [];

    /// <summary>Whether to exclude the question from everyone's score instead of correcting it.</summary>
    public bool LeavesOut { get; init; }

    /// <summary>The indexes of the options to accept as correct in a single-choice question, or null.</summary>
    public IReadOnlySet<int>? Key { get; init; }
}
