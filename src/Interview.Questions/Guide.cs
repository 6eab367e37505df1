using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>A topic's study guide, from <c>guides/&lt;subject&gt;/&lt;topic&gt;.md</c>.</summary>
/// <param name="Topic">The topic's slug, such as <c>replication/quorum</c>, which is also the path of the file.</param>
/// <param name="Summary">One sentence that says what it is.</param>
/// <param name="Sources">The supporting citations. There is at least one.</param>
/// <param name="Parts">The text, including its headings, interleaved with diagrams.</param>
public sealed record Guide(
    string Topic, string Summary, ImmutableArray<Citation> Sources, ImmutableArray<DocumentPart> Parts)
{
    /// <summary>The title of a guide that covers several topics. Other guides use their topic's.</summary>
    public string? Title { get; init; }

    /// <summary>The other topics that its file covers, each with the section that teaches it.</summary>
    public ImmutableArray<(string Topic, GuidePassage Section)> Covers { get; init; } = [];

    /// <summary>If this topic is covered by another topic's file, that topic and the section in it.</summary>
    public (string Topic, GuidePassage Section)? CoveredBy { get; init; }

    /// <summary>The text before the file's first heading.</summary>
    public ImmutableArray<DocumentPart> Opening =>
        [.. Passages.TakeWhile(passage => passage.IsOpening).SelectMany(passage => passage.Parts)];

    /// <summary>The 30-second answer: how the file, or the section that covers this topic, begins.</summary>
    public DocumentPart ShortAnswer => (CoveredBy?.Section ?? Passages[0]).Parts[0];

    /// <summary>The text of its file.</summary>
    internal string Text { get; init; } = "";

    /// <summary>Whether it's a long guide, which teaches its topic from the start.</summary>
    public bool IsLong { get; init; }

    /// <summary>Whether its first paragraph is a 30-second answer.</summary>
    public bool HasShortAnswer => IsLong || Title is not null;

    /// <summary>The word count, excluding diagrams, and the Say lines, which learners meet after answers.</summary>
    public int Words { get; init; }

    /// <summary>The sections in page order: the introduction, then one per heading.</summary>
    public ImmutableArray<GuidePassage> Passages { get; init; } = [];

    /// <summary>The sentences of its section "Say".</summary>
    public ImmutableArray<RichText> Say { get; init; } = [];

    /// <summary>Lists this guide once for each topic that it covers, with a summary from that section.</summary>
    internal IEnumerable<Guide> ListCovered() => Covers.Select(covered => this with
    {
        Topic = covered.Topic,
        Summary = covered.Section.Parts[0].Plain.Split('\n')[0],
        CoveredBy = (Topic, covered.Section),
    });
}
