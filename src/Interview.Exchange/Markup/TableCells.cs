using AngleSharp.Dom;

namespace Interview.Exchange.Markup;

/// <summary>Flattens each imported table cell to one line, as Markdown requires.</summary>
internal static class TableCells
{
    // A cell with more text nodes wouldn't fit in a line that the bank can read.
    private const int MaxTextNodes = 4096;

    /// <summary>Changes a cell, or moves a caption before its table.</summary>
    public static void Adapt(IElement cell)
    {
        if (cell.ParentElement?.Closest("td, th") is not null)
        {
            return;
        }

        if (cell.LocalName == "caption")
        {
            var line = cell.Owner!.CreateElement("p");
            line.Append([.. cell.ChildNodes]);
            cell.Closest("table")?.Before(line);
            cell.Remove();
            return;
        }

        Separate(cell);
    }

    // Separate paragraphs, items, and rows with a semicolon unless there's already punctuation.
    private static void Separate(IElement cell)
    {
        IText? last = null;
        INode block = cell;
        var texts = cell.Descendants<IText>().Where(text => !string.IsNullOrWhiteSpace(text.Data)).ToList();
        if (texts.Count > MaxTextNodes)
        {
            throw new UnreadableException(Markdown.TooLargeMessage);
        }

        foreach (var text in texts)
        {
            var next = GetBlock(text, cell);
            if (last is not null && next != block)
            {
                last.Data = last.Data.TrimEnd();
                var place = OutermostStart(text, next);
                var separator = char.IsPunctuation(last.Data[^1]) ? " " : "; ";
                place.Parent!.InsertBefore(cell.Owner!.CreateTextNode(separator), place);
            }

            last = text;
            block = next;
        }
    }

    private static INode GetBlock(INode node, INode cell)
    {
        var block = node.Parent!;
        while (block != cell && !IsBlock(block))
        {
            block = block.Parent!;
        }

        return block;
    }

    private static bool IsBlock(INode node) => node is IElement
    {
        LocalName: "p" or "div" or "li" or "ul" or "ol" or "dt" or "dd" or "pre" or "blockquote" or "table" or "tr"
            or "td" or "th" or "caption" or "h1" or "h2" or "h3" or "h4" or "h5" or "h6",
    };

    // The separator goes before a block's leading bold text, not inside it.
    private static INode OutermostStart(INode node, INode block)
    {
        while (node.Parent != block && node.PreviousSibling is null)
        {
            node = node.Parent!;
        }

        return node;
    }
}
