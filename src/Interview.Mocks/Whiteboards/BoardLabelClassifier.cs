using System.Text.RegularExpressions;
using Interview.Questions.Scripts.Matching;

namespace Interview.Mocks.Whiteboards;

/// <summary>Determines a box's kind from its label.</summary>
internal static partial class BoardLabelClassifier
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    /// <summary>Words that aren't one typo away from another likely word, as "Spanner" is from "Scanner".</summary>
    private static readonly string[] CorrectableWords =
    [
        "service", "database", "gateway", "client", "queue", "cache", "storage", "replica", "loadbalancer", "kafka",
        "redis", "postgres", "cassandra", "dynamo", "dynamodb", "mongodb", "memcached", "rabbitmq", "kinesis", "nginx",
        "elasticsearch",
    ];

    /// <summary>A box's shape decides, unless its label is more specific.</summary>
    public static BoardNodeKind Classify(BoardLabel box)
    {
        var named = Classify(box.Text) ?? BoardNodeKind.Unknown;
        if (named is BoardNodeKind.Replica or BoardNodeKind.Files or BoardNodeKind.Index or BoardNodeKind.Cdn)
        {
            return named;
        }

        return box.Shape switch
        {
            BoardShapes.Queue => BoardNodeKind.Queue,
            BoardShapes.Cache => BoardNodeKind.Cache,
            BoardShapes.Database when named is BoardNodeKind.Queue or BoardNodeKind.Cache => named,
            BoardShapes.Database => BoardNodeKind.Database,
            _ => named,
        };
    }

    /// <summary>Whether a label names something that does work, such as "Link extractor".</summary>
    public static bool NamesAgent(string label) => AgentNoun.IsMatch(SplitWords(GetName(label)).LastOrDefault(""));

    /// <summary>The last matching word wins: a "job queue" is a queue, and a "queue worker" is a service.</summary>
    public static BoardNodeKind? Classify(string label)
    {
        var name = GetName(label);
        if (ThirdParty.IsMatch(name))
        {
            return BoardNodeKind.ThirdParty;
        }

        // A description counts only if it's nothing but a kind, as in "Replies (MongoDB)".
        var description = string.Concat(SplitWords(label.Trim()[name.Length..]));
        return ClassifyName(SplitWords(name)) ?? FindTerm(description)?.Kind;
    }

    /// <summary>The label without the description that follows its name.</summary>
    public static string GetName(string label) => DescriptionStart.Split(label.Trim(), 2)[0];

    private static BoardNodeKind? ClassifyName(string[] words)
    {
        if (words.Length == 0)
        {
            return null;
        }

        var terms = words.Select((_, index) => FindTermEndingAt(words, index)).ToList();

        // In a name such as "cache server", the word before "server" decides.
        var endsWithServer = words.Length > 1 && words[^1] is "server" or "servers";
        if (endsWithServer && terms[^2] is { Role: not BoardTermRole.Modifier } hosted)
        {
            return hosted.Kind;
        }

        var last = terms[^1];
        var decisive = terms.FindLast(term => term is { Role: not BoardTermRole.Modifier });
        if (last is null && AgentNoun.IsMatch(words[^1]))
        {
            return null;
        }

        if (last is { Kind: not BoardNodeKind.Client })
        {
            return last.Kind;
        }

        return (decisive ?? last)?.Kind;
    }

    /// <summary>Prefers a term of two words, such as "load balancer".</summary>
    private static BoardTerm? FindTermEndingAt(string[] words, int index)
    {
        if (index > 0 && FindTerm(words[index - 1] + words[index]) is { } compound)
        {
            return compound;
        }

        return FindTerm(words[index]);
    }

    private static BoardTerm? FindTerm(string word) => BoardTerm.Find(word) ?? CorrectableWords
        .Where(known => word.StartsWith(known[0]) && Vocabulary.IsOneTypo(word, known))
        .Select(BoardTerm.Find)
        .FirstOrDefault();

    private static string[] SplitWords(string text) =>
        [.. Word.Matches(text).Select(match => match.Value.ToLowerInvariant())];

    /// <summary>Splits CamelCase, and skips numbers and single letters, as in "Client A".</summary>
    [GeneratedRegex("[Ss]3|iOS|[A-Z]{2,}s?(?![a-z])|[A-Za-z][a-z]+", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Word { get; }

    [GeneratedRegex(
        @"(?<=\S)(\s*[(:,–—•]|\s+[-*]|-\s|\s*\n\s*\n|\s*\n(?=\S+ \S+ \S)|\s+(for|with|that|which|to|from|of|by)\s)"
        + @"|(?<=service|server|worker|gateway)\s+(?=\w+s\s)",
        Options,
        1000)]
    private static partial Regex DescriptionStart { get; }

    [GeneratedRegex(@"^((third|3rd)\W*party|external\s+(\w+\s+)?(api|service|system))", Options, 1000)]
    private static partial Regex ThirdParty { get; }

    /// <summary>A "cache warmer" isn't a cache, but a "cache cluster" is.</summary>
    [GeneratedRegex("^(?!cluster|layer|tier|leader|master|counter|order).+[eo]rs?$", Options, 1000)]
    private static partial Regex AgentNoun { get; }
}
