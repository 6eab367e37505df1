using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text;
using System.Text.RegularExpressions;

namespace Interview.Questions.Stories;

/// <summary>Applies a story's multiword terms to the sentences of its runs. A star matches any words.</summary>
public sealed partial class PhraseReplacer(IEnumerable<KeyValuePair<string, string>> terms)
{
    private static readonly ConcurrentDictionary<string, Regex> Patterns = new(StringComparer.Ordinal);

    private readonly Dictionary<string, string> _terms = new(terms, StringComparer.Ordinal);

    private readonly ImmutableArray<KeyValuePair<string, string>> _phrases =
        [.. terms.Where(term => term.Key.Contains(' ', StringComparison.Ordinal) && term.Value.Length > 0)];

    internal static PhraseReplacer None { get; } = new([]);

    public string Replace(string text)
    {
        foreach (var (phrase, replacement) in _phrases)
        {
            text = GetPattern(phrase).Replace(text, match => FillStars(replacement, match));
        }

        return text;
    }

    /// <summary>Rewords a drill's sentence. A program's step, such as <c>A: read x -> v</c>, stays code.</summary>
    public string Reword(string text)
    {
        if (ProgramStepRegex().IsMatch(text))
        {
            return text;
        }

        var reworded = Replace(text);
        var wasCapitalized = text.Length > 0 && char.IsAsciiLetterUpper(text[0]);
        return wasCapitalized ? char.ToUpperInvariant(reworded[0]) + reworded[1..] : reworded;
    }

    /// <summary>Puts a program's step into words, such as "A reads the counter". Other text is unchanged.</summary>
    public string DescribeStep(string text)
    {
        if (_terms.Count == 0)
        {
            return text;
        }

        var step = ProgramStepRegex().Match(text);
        if (!step.Success)
        {
            return text;
        }

        var actions = step.Groups["program"].Value.Split("; ").Select(DescribeStatement);
        var list = JoinActions([.. actions.Where(action => action.Length > 0)]);
        return $"{step.Groups["thread"]} {list}{step.Groups["end"]}";
    }

    private static string JoinActions(string[] actions) => actions.Length switch
    {
        0 => "does nothing",
        <= 2 => string.Join(" and ", actions),
        _ => $"{string.Join(", ", actions[..^1])}, and {actions[^1]}",
    };

    /// <summary>Replaces each star in a replacement with the words that the phrase's star matched.</summary>
    private static string FillStars(string replacement, Match match)
    {
        var pieces = replacement.Split('*');
        var filled = new StringBuilder(pieces[0]);
        for (var star = 1; star < pieces.Length; star++)
        {
            filled.Append(match.Groups[star].Value).Append(pieces[star]);
        }

        return filled.ToString();
    }

    private string DescribeStatement(string statement)
    {
        if (_terms.TryGetValue(statement, out var term))
        {
            return term;
        }

        return statement.Split(' ')[0] switch
        {
            "begin" => "begins a transaction",
            "commit" => "commits",
            "crash" => "crashes",
            "skip" => "",
            _ => $"runs “{statement}”",
        };
    }

    private static Regex GetPattern(string phrase) => Patterns.GetOrAdd(phrase, static words => new Regex(
        $@"\b{Regex.Escape(words).Replace(@"\*", @"([^.]+?)", StringComparison.Ordinal)}\b",
        RegexOptions.None,
        TimeSpan.FromSeconds(1)));

    [GeneratedRegex(
        @"^(?<thread>[A-Z]\d*)(?: asks)?: (?<program>.+?)(?<end>\.?)$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex ProgramStepRegex();
}
