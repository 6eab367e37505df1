using Markdig.Syntax.Inlines;

namespace Interview.Questions.Rendering;

/// <summary>A word of a text that the glossary explains.</summary>
internal sealed class TermInline(string word, string id, GlossaryTerm term) : LiteralInline(word)
{
    /// <summary>The id of the explanation, unique on a page.</summary>
    public string Id => id;

    /// <summary>The glossary entry.</summary>
    public GlossaryTerm Term => term;
}
