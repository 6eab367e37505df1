namespace Interview.Exchange.Markup;

/// <summary>The inline formatting to keep, so that broken emphasis can be dropped on its own.</summary>
internal enum Marks
{
    /// <summary>Words only.</summary>
    None,

    /// <summary>Code and links.</summary>
    CodeAndLinks,

    /// <summary>Bold and italics as well.</summary>
    All,
}
