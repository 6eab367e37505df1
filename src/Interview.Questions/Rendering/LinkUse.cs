namespace Interview.Questions.Rendering;

/// <summary>A link or image reference, which is validated after all content is loaded.</summary>
/// <param name="Line">The line, from 1.</param>
/// <param name="Address">The target URL.</param>
/// <param name="LacksAltText">Whether it's an image without alt text.</param>
/// <param name="Proof">
/// The facts of a scenario's run on which the text rests, such as <c>works=both; miss=0</c>; null if none is named.
/// </param>
public sealed record LinkUse(int Line, string Address, bool LacksAltText = false, string? Proof = null)
{
    /// <summary>The prefix of a fact assertion, in inline code or a link title.</summary>
    internal const string FactKey = "fact: ";

    /// <summary>The separator between facts.</summary>
    internal const string FactSeparator = "; ";
}
