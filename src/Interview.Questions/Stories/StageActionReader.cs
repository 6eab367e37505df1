using System.Collections.Immutable;

namespace Interview.Questions.Stories;

/// <summary>Reads what a story writes in backquotes: <c>A -> B: text</c>, <c>A: text</c>, <c>A down</c>.</summary>
public static class StageActionReader
{
    private const string Cut = "cut ";
    private const string Heal = "heal";
    private const string Outline = "outline ";
    private const string Down = " down";
    private const string Up = " up";

    /// <summary>Parses an action, or returns null if the text is invalid.</summary>
    /// <param name="text">The text between backquotes.</param>
    public static StageAction? Read(string text)
    {
        if (text == Heal)
        {
            return new NetworkSplits([]);
        }

        if (text.StartsWith(Cut, StringComparison.Ordinal))
        {
            return new NetworkSplits([.. text[Cut.Length..].Split('|').Select(ReadNames)]);
        }

        var colon = text.IndexOf(':', StringComparison.Ordinal);
        if (colon < 0)
        {
            return ReadChange(text.Trim());
        }

        var beforeColon = text[..colon];
        var afterColon = text[(colon + 1)..].Trim();
        var shown = ReadShown(beforeColon, afterColon);
        if (beforeColon.StartsWith(Outline, StringComparison.Ordinal))
        {
            return new NodesOutlined(beforeColon[Outline.Length..], ReadNames(afterColon));
        }

        if (beforeColon.Split(" => ") is [var node, var target])
        {
            return new NodePoints(node, target, shown.Text, shown.IsWrong);
        }

        if (ReadMessage(beforeColon, afterColon) is { } message)
        {
            return message;
        }

        return shown;
    }

    /// <summary>Reads <c>Client / (S1 (leader) | S2 | S3)</c>: rows from top to bottom.</summary>
    public static ImmutableArray<StageRow> ReadStage(string text) => [.. text.Split(" / ").Select(ReadRow)];

    private static StageRow ReadRow(string text)
    {
        var row = text.Trim();
        var isCircle = row.StartsWith('(') && row.EndsWith(')');
        var nodes = isCircle ? row[1..^1] : row;
        return new StageRow(isCircle, [.. nodes.Split('|', StringSplitOptions.TrimEntries).Select(ReadNode)]);
    }

    private static StageNode ReadNode(string text) => ReadNodeWithRole(text) ?? new StageNode(text, Role: "");

    private static StageAction? ReadChange(string text)
    {
        if (text.EndsWith(Down, StringComparison.Ordinal))
        {
            return new NodeRuns(text[..^Down.Length], IsUp: false);
        }

        if (text.EndsWith(Up, StringComparison.Ordinal))
        {
            return new NodeRuns(text[..^Up.Length], IsUp: true);
        }

        var node = ReadNodeWithRole(text);
        return node is null ? null : new NodeBecomes(node.Name, node.Role);
    }

    /// <summary>Reads <c>S1 (leader)</c>, or returns null if the text has no role.</summary>
    private static StageNode? ReadNodeWithRole(string text)
    {
        var open = text.IndexOf(" (", StringComparison.Ordinal);
        if (open <= 0 || !text.EndsWith(')'))
        {
            return null;
        }

        return new StageNode(Name: text[..open], Role: text[(open + 2)..^1]);
    }

    private static MessageTravels? ReadMessage(string endpoints, string text)
    {
        if (endpoints.Split(" -> ") is [var from, var to])
        {
            return new MessageTravels(ReadNames(from), ReadNames(to), text, IsLost: false);
        }

        if (endpoints.Split(" -x ") is [var sender, var intendedReceiver])
        {
            return new MessageTravels(ReadNames(sender), ReadNames(intendedReceiver), text, IsLost: true);
        }

        return null;
    }

    private static NodeShows ReadShown(string node, string text) =>
        new(node.Trim(), text.TrimEnd('!').TrimEnd(), text.EndsWith('!'));

    /// <summary>The names in a list with commas.</summary>
    public static ImmutableArray<string> ReadNames(string text) =>
        [.. text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];
}
