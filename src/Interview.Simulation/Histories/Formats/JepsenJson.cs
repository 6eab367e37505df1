using System.Text.RegularExpressions;

namespace Interview.Simulation.Histories.Formats;

/// <summary>Jepsen's events as JSON objects, in an array or one per line.</summary>
internal static partial class JepsenJson
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    public static bool IsMatch(string text) => text.AsSpan().TrimStart() is ['[' or '{', ..]
        && text.Contains("\"process\"", StringComparison.Ordinal)
        && Invocation().IsMatch(text);

    /// <summary>Rewrites names as keywords and null as nil. The rest is already EDN, and lines stay in place.</summary>
    public static string ToEdn(string json) => Token().Replace(json, ConvertToken);

    private static string ConvertToken(Match token)
    {
        if (token.Value == "null")
        {
            return "nil";
        }

        if (token.Groups["keyword"].Success)
        {
            return token.Result(":${name} ${space}:${keyword}");
        }

        if (token.Groups["name"].Success)
        {
            return token.Result(":${name} ");
        }

        return token.Value.EndsWith(':') ? token.Value[..^1] : token.Value;
    }

    [GeneratedRegex(@"""type""\s*:\s*"":?invoke""", Options)]
    private static partial Regex Invocation();

    /// <summary>
    /// Matches, in order of preference: a property whose value becomes a keyword, a simple property name, any other
    /// string (with its colon if it is a name), or null.
    /// </summary>
    [GeneratedRegex(
        @"""(?<name>type|f|process)"" *:(?<space>\s*)"":?(?<keyword>[a-z][\w-]*)""|""(?<name>[\w-]+)"" *:"
            + @"|""(\\.|[^""\\])*""( *:)?|null",
        Options)]
    private static partial Regex Token();
}
