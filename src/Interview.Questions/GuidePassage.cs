using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>A section of a guide.</summary>
/// <param name="Heading">The heading; empty for a short guide's opening.</param>
/// <param name="Place">The URL fragment, such as <c>it-happened</c>, or empty if it has no heading.</param>
/// <param name="Parts">The text, with pictures between.</param>
public sealed record GuidePassage(string Heading, string Place, ImmutableArray<DocumentPart> Parts)
{
    public bool IsOpening { get; init; }

    /// <summary>The questions under "When they push back", each with its answers.</summary>
    public ImmutableArray<GuidePassage> FollowUps { get; init; } = [];
}
