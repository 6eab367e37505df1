namespace Interview.Mocks.Whiteboards;

/// <summary>Writes a drawing as the lines of a Mermaid flowchart.</summary>
internal static class MermaidWriter
{
    public static IEnumerable<string> Write(Whiteboard board) =>
    [
        "flowchart LR",
        .. board.Boxes.Concat(board.Texts).Select((box, index) => box.Shape switch
        {
            BoardShapes.Database => $"  n{index}[({Quote(box.Name)})]",
            BoardShapes.Queue => $"  n{index}[[{Quote(box.Name)}]]",
            BoardShapes.Cache => $"  n{index}{{{{{Quote(box.Name)}}}}}",
            _ => $"  n{index}[{Quote(box.Name)}]",
        }),
        .. from arrow in board.Arrows
           let label = arrow.Text.Length > 0 ? $"|{Quote(arrow.Text)}|" : ""
           select $"  n{board.Boxes.IndexOf(arrow.From)} -->{label} n{board.Boxes.IndexOf(arrow.To)}",
    ];

    /// <summary>Mermaid refuses an empty label, and escapes characters as <c>#34;</c>.</summary>
    private static string Quote(string text)
    {
        var escaped = text.PadRight(1).Select(letter =>
            letter is '"' or '#' or '`' or '<' or '>' or '\n' ? $"#{(int)letter};" : $"{letter}");
        return $"\"{string.Concat(escaped)}\"";
    }
}
