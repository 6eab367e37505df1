using System.Collections.Immutable;

namespace Interview.Data.Teams.Reports;

/// <summary>A request to regrade the answers to one question.</summary>
/// <param name="ContentHash">The hash of the question text that candidates saw.</param>
/// <param name="CorrectedHash">
/// The hash of the currently published text, or of the text currently used for grading.
/// </param>
public sealed record CorrectionRequest(string ContentHash, string CorrectedHash)
{
    /// <summary>Maps reworded but equivalent parts from old to new position.</summary>
    public IReadOnlyDictionary<int, int> Same { get; init; } = ImmutableDictionary<int, int>.Empty;

    /// <summary>Whether to exclude the question from everyone's score instead of correcting it.</summary>
    public bool LeavesOut { get; init; }

    /// <summary>The indexes of the options to accept as correct in a single-choice question, or null.</summary>
    public IReadOnlySet<int>? Key { get; init; }
}
