using System.Collections.Immutable;
using Interview.Questions.Rendering;
using Markdig.Syntax;

namespace Interview.Questions.Reading;

/// <summary>Reads the section "Hints" of a question.</summary>
internal static class HintsReader
{
    /// <summary>The hints in order; none if the question has no such section.</summary>
    public static ImmutableArray<RichText> Read(List<Block> section, MarkdownBody body, FaultList faults)
    {
        if (section is [ListBlock { Count: 1 or 2 } list])
        {
            return [.. list.Cast<ListItemBlock>().Select(item => body.RenderInline([.. item]))];
        }

        if (section.Count > 0)
        {
            faults.Add(
                body.LineOf(section[0]),
                "The hints aren't a numbered list of one or two.",
                "Write \"1.\" and where to look, then \"2.\" and the first step.");
        }

        return [];
    }
}
