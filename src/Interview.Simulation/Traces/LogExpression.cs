using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Simulation.Traces;

/// <summary>An untrusted ShiViz regular expression, run with bounded time and memory.</summary>
/// <remarks>
/// The regex engine checks its timeout only when it backtracks. Other work is bounded by limiting the pattern's length
/// and group repetition counts, and by matching one window of the log at a time.
/// </remarks>
internal sealed partial class LogExpression
{
    public const int MaxLength = 500;

    private const int MaxRepeats = 1_000;

    /// <summary>Half the window size. Matches start in the first half, so an event can be this long.</summary>
    private const int HalfWindow = 16 * 1024;

    private readonly Regex _regex;
    private readonly string _name;

    /// <summary>Validates and compiles a pattern.</summary>
    /// <param name="name">The expression's name in error messages.</param>
    /// <param name="groups">The named groups that it must have.</param>
    public LogExpression(string pattern, string name, params string[] groups)
    {
        _name = name;
        if (pattern.Length > MaxLength)
        {
            throw Fault($"is longer than {MaxLength} characters");
        }

        if (MultiplyGroupRepeats(pattern) > MaxRepeats)
        {
            throw Fault("repeats its groups more than 1,000 times");
        }

        if (Comment().IsMatch(pattern))
        {
            throw Fault("has a comment or the x flag, which ShiViz doesn't support");
        }

        _regex = Compile(pattern.Replace("(?P<", "(?<", StringComparison.Ordinal));
        if (Array.Find(groups, group => _regex.GroupNumberFromName(group) < 0) is { } missing)
        {
            throw Fault($"needs a group named {missing}, such as (?<{missing}>.*)");
        }
    }

    /// <summary>Returns each non-empty match with its start index in the text.</summary>
    public IEnumerable<(int Start, Match Match)> Matches(string text, CancellationToken cancel)
    {
        for (var at = 0; at < text.Length;)
        {
            // Include the previous character so that ^ and \b match correctly.
            var from = Math.Max(0, at - 1);
            var part = text[from..Math.Min(text.Length, at + (2 * HalfWindow))];
            var isLastWindow = from + part.Length == text.Length;
            var end = isLastWindow ? text.Length : at + HalfWindow;
            while (at < end)
            {
                var match = Next(part, at - from, cancel);
                var start = from + match.Index;
                if (!match.Success || start >= end)
                {
                    break;
                }

                at = start + Math.Max(1, match.Length);
                if (match.Length > 0)
                {
                    yield return (start, match);
                }
            }

            at = Math.Max(at, end);
        }
    }

    private static double MultiplyGroupRepeats(string pattern)
    {
        var product = 1.0;
        foreach (Match quantifier in GroupQuantifier().Matches(pattern))
        {
            var minRepeats = double.Parse(quantifier.Groups["least"].ValueSpan, CultureInfo.InvariantCulture);
            product *= Math.Max(1, minRepeats);
        }

        return product;
    }

    private Match Next(string part, int start, CancellationToken cancel)
    {
        const string TooSlowMessage = "takes too long on this log. Avoid nested quantifiers, such as (.*)*";
        try
        {
            if (cancel.IsCancellationRequested)
            {
                throw Fault(TooSlowMessage);
            }

            return _regex.Match(part, start);
        }
        catch (RegexMatchTimeoutException)
        {
            throw Fault(TooSlowMessage);
        }
    }

    private Regex Compile(string pattern)
    {
        try
        {
            return new Regex(
                pattern,
                RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
                TimeSpan.FromSeconds(1));
        }
        catch (RegexParseException exception)
        {
            // The message quotes the pattern and gives the offset before it states the reason.
            var afterPattern = exception.Message.LastIndexOf("' at offset ", StringComparison.Ordinal) + 1;
            var reason = exception.Message[afterPattern..].Split(". ", 2)[^1].TrimEnd('.');
            throw Fault(string.Create(
                CultureInfo.InvariantCulture, $"has an error at character {exception.Offset}: {reason}"));
        }
    }

    private FormatException Fault(string fault) => new($"The {_name} {fault}.");

    [GeneratedRegex(@"\)\{(?<least>[0-9]+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: -1)]
    private static partial Regex GroupQuantifier();

    /// <summary>Matches a comment or the x flag, either of which could separate a group from its quantifier.</summary>
    [GeneratedRegex(@"\(\?(#|[imnsIMNS+-]*[xX])", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: -1)]
    private static partial Regex Comment();
}
