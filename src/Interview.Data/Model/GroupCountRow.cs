namespace Interview.Data.Model;

/// <summary>
/// The anonymous count of candidates who self-identified with a demographic group. It has no timestamp.
/// </summary>
internal sealed class GroupCountRow
{
    public required Guid AssessmentId { get; init; }

    public required bool IsAdvanced { get; init; }

    /// <summary>The group; empty for the count of deleted candidates, whether they answered or not.</summary>
    public required string Name { get; init; }

    public required int Count { get; init; }
}
