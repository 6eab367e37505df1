using System.Text.RegularExpressions;

namespace Interview.Simulation.Programs;

/// <summary>Splits a program into lines, and removes what a pasted transcript has around its statements.</summary>
internal static partial class SourceLines
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    private const string Client =
        @"(?<client>(session|transaction|txn|tx|client|connection|worker|process|request|thread|t|s) ?#?\d"
        + "|(session|transaction|txn|tx|client|connection|worker|process|request|thread) [a-d])";

    public static List<SourceLine> Split(string text)
    {
        // A program that declares its threads has no client markers, so "-- T1" is an ordinary comment there.
        var readsMarkers = !ThreadRegex().IsMatch(text);
        var lines = new List<SourceLine>();
        foreach (var (index, raw) in text.Split('\n').Index())
        {
            var line = Read(index + 1, raw.TrimEnd('\r'), readsMarkers);
            if (line.Client is null && string.IsNullOrWhiteSpace(line.Text))
            {
                continue;
            }

            if (lines is [.., var previous] && Continues(previous.Text.TrimEnd(), line.Text))
            {
                var joined = $"{previous.Text.TrimEnd()} {line.Text.Trim()}";
                lines[^1] = previous with { Text = joined, Client = previous.Client ?? line.Client };
            }
            else
            {
                lines.Add(line);
            }
        }

        return lines;
    }

    private static SourceLine Read(int number, string raw, bool readsMarkers)
    {
        raw = InlineCommentRegex().Replace(
            raw, match => match.Value.StartsWith('/') ? new string(' ', match.Length) : match.Value);
        var commentAt = FindComment(raw);
        var text = raw[..commentAt].Replace('\u00A0', ' ');
        var marker = Match.Empty;
        if (readsMarkers)
        {
            marker = PrefixRegex().Match(text);
            text = Blank(text, marker);
            if (!marker.Success)
            {
                marker = CommentMarkerRegex().Match(raw[commentAt..]);
            }
        }

        text = Blank(text, PromptRegex().Match(text));
        return new SourceLine(number, text, marker.Success ? marker.Groups["client"].Value : null);
    }

    private static string Blank(string text, Match prefix) => new string(' ', prefix.Length) + text[prefix.Length..];

    /// <summary>Returns where the line's comment starts, or its length.</summary>
    private static int FindComment(string line)
    {
        char? quote = null;
        for (var at = 0; at < line.Length; at++)
        {
            if (quote is not null)
            {
                if (line[at] == quote)
                {
                    quote = null;
                }
            }
            else if (line[at] is '\'' or '"')
            {
                quote = line[at];
            }
            else if (CommentStartRegex().IsMatch(line, at))
            {
                return at;
            }
        }

        return line.Length;
    }

    private static bool Continues(string previous, string next)
    {
        if (!SqlStartRegex().IsMatch(previous) || previous.EndsWith(';'))
        {
            return false;
        }

        var hasOpenParenthesis = previous.Count(letter => letter == '(') > previous.Count(letter => letter == ')');
        return hasOpenParenthesis || UnfinishedRegex().IsMatch(previous) || ClauseRegex().IsMatch(next);
    }

    [GeneratedRegex(@"^\s*thread\s+\w+\s*(""|$|\r)", Options | RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex ThreadRegex();

    [GeneratedRegex($@"^\s*({Client}\s*([:>]|$)|(?<client>[a-d])\s*[:>])", Options, Timeout.Infinite)]
    private static partial Regex PrefixRegex();

    [GeneratedRegex($@"^(--|#|//)\s*{Client}\b", Options, Timeout.Infinite)]
    private static partial Regex CommentMarkerRegex();

    [GeneratedRegex(@"^\s*(\w+=\*?[#>]|mysql>|redis>|[\d.]+:\d+>)", Options, Timeout.Infinite)]
    private static partial Regex PromptRegex();

    // This pattern also matches quoted texts, so that nothing inside them is taken for a comment.
    [GeneratedRegex(@"'[^']*'|""[^""]*""|/\*.*?\*/", Options, Timeout.Infinite)]
    private static partial Regex InlineCommentRegex();

    // "v --1" subtracts a negative number.
    [GeneratedRegex(@"\G(--(?!\d)|(?<=^|\s)(#|//))", Options, Timeout.Infinite)]
    private static partial Regex CommentStartRegex();

    [GeneratedRegex(@"^\s*(select|update|insert|create|delete)\b", Options, Timeout.Infinite)]
    private static partial Regex SqlStartRegex();

    [GeneratedRegex(@"(,|\b(select|from|where|and|set|values)|^\s*update\s+[\w.""`]+)$", Options, Timeout.Infinite)]
    private static partial Regex UnfinishedRegex();

    [GeneratedRegex(
        @"^\s*(from|where|and|or|values|on|for|order|group|limit|returning|join|inner|left)\b",
        Options,
        Timeout.Infinite)]
    private static partial Regex ClauseRegex();
}
