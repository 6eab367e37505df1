using System.Collections.Immutable;

namespace Interview.Questions.Stories;

/// <summary>Reads what a story writes in backquotes: <c>A -> B: text</c>, <c>A: text</c>, <c>A down</c>.</summary>
internal static class StageActionReader
{
    private const string Cut = "cut ";
    private const string Heal = "heal";
    private const string Outline = "outline ";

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

        var before = text[..colon];
        var after = text[(colon + 1)..].Trim();
        var shown = ReadShown(before, after);
        if (before.StartsWith(Outline, StringComparison.Ordinal))
        {
            return new NodesOutlined(before[Outline.Length..], ReadNames(after));
        }

        if (before.Split(" => ") is [var node, var target])
        {
            return new NodePoints(node, target, shown.Text, shown.IsWrong);
        }

        return ReadMessage(before, after) ?? (StageAction)shown;
    }

    /// <summary>Reads <c>Client / (S1 (leader) | S2 | S3)</c>: rows from top to bottom.</summary>
    public static ImmutableArray<StageRow> ReadStage(string text) => [.. text.Split(" / ").Select(ReadRow)];

    private static StageRow ReadRow(string text)
    {
        var row = text.Trim();
        var isCircle = row is ['(', .., ')'];
        return new StageRow(isCircle, [.. (isCircle ? row[1..^1] : row).Split('|').Select(ReadNode)]);
    }

    private static StageNode ReadNode(string text) =>
        WithRole(text.Trim()) is var (name, role) ? new StageNode(name, role) : new StageNode(text.Trim(), "");

    private static StageAction? ReadChange(string text) => text switch
    {
        [.. var node, ' ', 'd', 'o', 'w', 'n'] => new NodeRuns(node, IsUp: false),
        [.. var node, ' ', 'u', 'p'] => new NodeRuns(node, IsUp: true),
        _ => WithRole(text) is var (name, role) ? new NodeBecomes(name, role) : null,
    };

    private static (string Name, string Role)? WithRole(string text)
    {
        var open = text.IndexOf(" (", StringComparison.Ordinal);
        return open > 0 && text.EndsWith(')') ? (text[..open], text[(open + 2)..^1]) : null;
    }

    private static MessageTravels? ReadMessage(string ends, string text)
    {
        if (ends.Split(" -> ") is [var from, var to])
        {
            return new MessageTravels(ReadNames(from), ReadNames(to), text, IsLost: false);
        }

        if (ends.Split(" -x ") is [var sender, var missed])
        {
            return new MessageTravels(ReadNames(sender), ReadNames(missed), text, IsLost: true);
        }

        return null;
    }

    private static NodeShows ReadShown(string node, string text) =>
        new(node.Trim(), text.TrimEnd('!').TrimEnd(), text.EndsWith('!'));

    /// <summary>The names in a list with commas.</summary>
    public static ImmutableArray<string> ReadNames(string text) =>
        [.. text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];
}
