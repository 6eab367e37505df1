using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>A documentation page for operators or content authors.</summary>
/// <param name="Slug">The file name without its extension.</param>
/// <param name="Title">Its title, from the front matter.</param>
/// <param name="Summary">One sentence for lists.</param>
/// <param name="Parts">The text, with scenarios between.</param>
public sealed record Document(string Slug, string Title, string Summary, ImmutableArray<DocumentPart> Parts)
{
    public ImmutableArray<DocumentSection> Sections { get; init; } = [];
}

/// <summary>A heading, and the plain text up to the next one.</summary>
public sealed record DocumentSection(string Heading, int Level, string Anchor, string Text);
