using System.Text;
using System.Text.RegularExpressions;

namespace Interview.Judge.Reading;

/// <summary>Names the likely cause of a syntax error.</summary>
internal static partial class SyntaxAdvice
{
    private static readonly (string Sign, string Language)[] Languages =
    [
        (@"^\s*#include\b|\bstd::", "C++"),
        (@"^\s*using System\b|\block \(", "C#"),
        (@"^\s*(package \w+\s*$|func .*\{\s*$)", "Go"),
        (@"^\s*(pub )?(fn|impl)\b.*\{\s*$", "Rust"),
        (@"^\s*(import java|(public|private|protected|synchronized) .*[{;]\s*$)", "Java"),
        (@"^\s*(function|constructor|const|let)\b.*[{;]\s*$", "JavaScript"),
        (@"^\s*class \w+(<.*>)?[\w ]*\{\s*$", "Java"),
    ];

    /// <summary>Returns the error message for a character that can't start a token.</summary>
    public static string OnCharacter(ReadOnlySpan<char> rest)
    {
        Rune.DecodeFromUtf16(rest, out var rune, out _);
        return rune.Value switch
        {
            '“' or '”' or '„' or '‘' or '’' => $"{rune} is a curly quote. Python needs straight quotes: \" or '.",
            '–' or '—' or '−' => $"{rune} is a dash. Python needs a plain minus sign: -.",
            '`' => "Backticks aren't Python. If you copied them from a chat, delete them.",
            '!' => "In Python, write `not` instead of `!`.",
            '?' => "In Python, write `a if test else b` instead of `test ? a : b`.",
            '\\' => "A backslash outside a string has to be the last character of its line.",
            _ when IsInvisible(rune) =>
                $"This line has an invisible character (U+{rune.Value:X4}). Retype the line with plain spaces.",
            _ => $"Python doesn't allow {rune} outside a string or a comment.",
        };
    }

    /// <summary>Improves a syntax error's message if the source uses another language's syntax.</summary>
    public static RefusedException Improve(RefusedException refusal, string source)
    {
        foreach (var (sign, language) in Languages)
        {
            if (Regex.IsMatch(source, sign, RegexOptions.Multiline | RegexOptions.NonBacktracking))
            {
                return new($"This looks like {language}. The judge only reads Python.", refusal.Line);
            }
        }

        var sourceLine = source.Split('\n').ElementAtOrDefault(refusal.Line - 1) ?? "";
        var line = StringOrComment.Replace(sourceLine, "\"\"").Trim();
        var advice = FindAdvice(line);
        return advice is null ? refusal : new(advice, refusal.Line);
    }

    private static bool IsInvisible(Rune rune) =>
        Rune.IsWhiteSpace(rune)
        || Rune.IsControl(rune)
        || Rune.GetUnicodeCategory(rune) == System.Globalization.UnicodeCategory.Format;

    private static string? FindAdvice(string line)
    {
        if (Has(line, "&&") || Has(line, "||"))
        {
            return "In Python, write `and` for `&&`, and `or` for `||`.";
        }

        if (line.EndsWith("++", StringComparison.Ordinal))
        {
            return "Python has no `++`. Write `+= 1`.";
        }

        if (line.EndsWith("--", StringComparison.Ordinal))
        {
            return "Python has no `--`. Write `-= 1`.";
        }

        if (FindAdviceOnStart(line) is { } advice)
        {
            return advice;
        }

        if (Has(line, "else if "))
        {
            return "In Python, write `elif` instead of `else if`.";
        }

        return Has(line, "= new ") ? "Python has no `new`. Call the class: `Lock()`." : null;
    }

    private static string? FindAdviceOnStart(string line) => line switch
    {
        ['/', '/' or '*', ..] => "A comment begins with `#` in Python.",
        ['>', '>', '>', ..] => "`>>>` is the prompt of Python's shell. Delete it.",
        ['p', 'r', 'i', 'n', 't', ' ', not '(', ..] => "In Python 3, `print` needs parentheses.",
        _ => null,
    };

    [GeneratedRegex("\"[^\"]*\"|'[^']*'|#.*", RegexOptions.NonBacktracking)]
    private static partial Regex StringOrComment { get; }

    private static bool Has(string line, string part) => line.Contains(part, StringComparison.Ordinal);
}
