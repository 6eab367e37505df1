using Interview.Mocks.Conversation;
using Interview.Mocks.Whiteboards;

namespace Interview.Mocks.Prompts;

/// <summary>Formats the parts of a text that the candidate pastes into their assistant's chat.</summary>
internal static class PromptText
{
    private const int MaxDocumentLength = 20_000;

    public static string JoinSections(params (string Title, IEnumerable<string> Lines)[] sections) => string.Join(
        "\n\n",
        sections.Select(section => $"## {section.Title}\n{string.Join('\n', section.Lines.DefaultIfEmpty("None."))}"));

    public static IEnumerable<string> DescribeDrawing(Round round) =>
        round.Board.Area is null ? [] : ["```mermaid", .. MermaidWriter.Write(round.Board), "```"];

    public static IEnumerable<string> QuoteDocument(string text)
    {
        var kept = text.Length <= MaxDocumentLength ? text : $"{text[..MaxDocumentLength]} [The rest is left out.]";
        return kept.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => $"> {line}");
    }
}
