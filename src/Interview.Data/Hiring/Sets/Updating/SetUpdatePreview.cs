using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>What an update would do.</summary>
/// <param name="Effect">The effect on results. If no one has started, they're always comparable.</param>
/// <param name="Scores">For each re-scored test, its changes. Only curators get them.</param>
/// <param name="SkippedTests">The number of older open tests, which have other questions and keep them.</param>
public sealed record SetUpdatePreview(
    PendingUpdate Pending,
    EditEffect Effect,
    int Taking,
    int Finished,
    ImmutableArray<(Guid Test, CorrectionPreview Changes)> Scores,
    int SkippedTests)
{
    /// <summary>The wordings whose answers keep another key, unless confirmed. Only curators get the names.</summary>
    public ImmutableArray<EarlierText> EarlierTexts { get; init; } = [];

    /// <summary>The number of people who started one of the set's other tests. Their scores stay.</summary>
    public int EarlierCandidates { get; init; }
}
