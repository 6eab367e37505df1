using System.Net;
using System.Text.RegularExpressions;
using Interview.Judge;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Code.Parts;

/// <summary>Display text for verdicts.</summary>
internal static partial class CodeVerdictText
{
    public const string NoBugFound = "No bug found in these cases, in any interleaving.";

    private const int MaxHeadlineLength = 100;

    /// <summary>The verdict in a word or two.</summary>
    public static string GetLabel(Verdict verdict) => verdict switch
    {
        Verdict.TooStrict => "Too strict",
        Verdict.Refused => "Can't run",
        _ => verdict.ToString(),
    };

    /// <summary>Splits a judgment's text into a headline and details. Both may contain code in backticks.</summary>
    public static (string Headline, string Remainder) Split(Judgment judgment) =>
        judgment is { Verdict: Verdict.Broken, Message.Length: > 0 and <= MaxHeadlineLength }
            ? (judgment.Message, "")
            : (GetHeadline(judgment), StripLinePrefix(judgment));

    /// <summary>Returns a headline that explains a judgment's verdict.</summary>
    public static string GetHeadline(Judgment judgment) => judgment.Verdict switch
    {
        Verdict.Holds => NoBugFound,
        Verdict.Broken => "One run breaks your code.",
        Verdict.Stuck => "In one interleaving, your code never finishes.",
        Verdict.TooStrict => "Your code rules out something that has to be possible.",
        Verdict.Unknown => "We couldn't try every interleaving.",
        _ => FindErrorLine(judgment) is { } line ? $"We can't run line {line}." : "We can't run this code.",
    };

    /// <summary>Splits a check's docstring into its sentences.</summary>
    public static string[] SplitCases(string? description) => string.IsNullOrWhiteSpace(description)
        ? ["The calls that `check()` makes."]
        : SentenceBreakRegex().Split(description.Trim());

    /// <summary>Finds the offending line of code when no run shows it.</summary>
    public static int? FindErrorLine(Judgment judgment) =>
        judgment is { Run.IsEmpty: true, Place: { Source: Source.Code, Line: > 0 } place } ? place.Line : null;

    /// <summary>Renders a judge message, with text between backticks as code.</summary>
    public static MarkupString ToHtml(string text) =>
        new(InlineCodeRegex().Replace(WebUtility.HtmlEncode(text), "<code>${code}</code>"));

    /// <summary>Converts a judge message to text for reading aloud.</summary>
    public static string ToPlainText(string text) => InlineCodeRegex().Replace(text, "${code}");

    /// <summary>A rejection's headline already names the line.</summary>
    private static string StripLinePrefix(Judgment judgment)
    {
        var prefix = $"Line {FindErrorLine(judgment)}: ";
        if (judgment.Verdict == Verdict.Refused && judgment.Message.StartsWith(prefix, StringComparison.Ordinal))
        {
            return judgment.Message[prefix.Length..];
        }

        return judgment.Message;
    }

    [GeneratedRegex(@"(?<=\.)(?<!e\.g\.|i\.e\.)\s+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SentenceBreakRegex();

    [GeneratedRegex("`(?<code>[^`]*)`", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex InlineCodeRegex();
}
