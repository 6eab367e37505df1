using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>A topic's study guide, from <c>guides/&lt;module&gt;/&lt;topic&gt;.md</c>.</summary>
/// <param name="Topic">The topic's slug, such as <c>replication/quorum</c>, which is also the path of the file.</param>
/// <param name="Summary">One sentence that says what it is.</param>
/// <param name="Sources">The supporting citations. There is at least one.</param>
/// <param name="Parts">The text, including its headings, interleaved with diagrams.</param>
public sealed record Guide(
    string Topic, string Summary, ImmutableArray<Citation> Sources, ImmutableArray<DocumentPart> Parts)
{
    /// <summary>The text of its file.</summary>
    internal string Text { get; init; } = "";

    /// <summary>Whether it teaches its topic from the start, as the guides that matter most do.</summary>
    internal bool IsLong { get; init; }

    /// <summary>The word count, excluding diagrams.</summary>
    internal int Words { get; init; }

    /// <summary>The sections in page order: the introduction, then one per heading.</summary>
    internal ImmutableArray<GuidePassage> Passages { get; init; } = [];

    /// <summary>The sentences of its section "Say".</summary>
    public ImmutableArray<RichText> Say { get; init; } = [];
}
