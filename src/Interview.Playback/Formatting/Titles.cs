namespace Interview.Playback.Formatting;

/// <summary>Adapts topic and module titles for use in other text.</summary>
public static class Titles
{
    private static readonly string[] ProperNames = ["Lamport", "Paxos", "Raft", "Redlock", "Zab"];

    /// <summary>Adapts a title for use mid-sentence. Names such as CRDT or TrueTime are unchanged.</summary>
    public static string ToMidSentence(string title)
    {
        var startsWithOrdinaryWord = title.Length > 1 && title.Skip(1).TakeWhile(char.IsLetter).All(char.IsLower);
        if (!startsWithOrdinaryWord || ProperNames.Any(name => title.StartsWith(name, StringComparison.Ordinal)))
        {
            return title;
        }

        return char.ToLowerInvariant(title[0]) + title[1..];
    }
}
