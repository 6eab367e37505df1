using System.Text.RegularExpressions;

namespace Interview.Exchange.Items;

/// <summary>Distinguishes reimported questions from different questions with the same title.</summary>
internal sealed partial class ReimportMatcher
{
    private readonly IReadOnlyDictionary<string, string> _existing;
    private readonly IReadOnlySet<string> _identified;
    private readonly FileNames _names;
    private readonly Dictionary<(string Stem, string Prompt), List<(string Name, HashSet<string> Answers)>> _unclaimed;

    /// <summary>Indexes the existing questions that an import might replace.</summary>
    /// <param name="existing">The text of the existing questions, keyed by file name.</param>
    /// <param name="coming">The names that the new questions would have in an empty folder.</param>
    /// <param name="identified">The new names that come from stable IDs, and so never change.</param>
    public ReimportMatcher(
        IReadOnlyDictionary<string, string> existing, IEnumerable<string> coming, IReadOnlySet<string> identified)
    {
        (_existing, _identified, _names) = (existing, identified, new FileNames(existing.Keys.Concat(coming)));
        _unclaimed = existing.Where(file => !identified.Contains(file.Key))
            .OrderBy(file => file.Key.Length).ThenBy(file => file.Key, StringComparer.Ordinal)
            .Select(file => (Name: file.Key, Asked: Asked(file.Value)))
            .GroupBy(file => (Stem(file.Name), file.Asked.Prompt), file => (file.Name, file.Asked.Answers))
            .ToDictionary(files => files.Key, files => files.ToList());
    }

    /// <summary>The name of the file with the same prompt and mostly the same answers, else a free one.</summary>
    public string GetName(ImportedFile file)
    {
        if (_existing.Count == 0 || _identified.Contains(file.Name))
        {
            return file.Name;
        }

        var (prompt, answers) = Asked(file.Text);
        var similar = _unclaimed.GetValueOrDefault((Stem(file.Name), prompt), []);
        var same = similar.FindIndex(other => answers.Count(other.Answers.Contains) * 2 >= answers.Count);
        if (same < 0)
        {
            return _existing.ContainsKey(file.Name) ? _names.Reserve(file.Name) : file.Name;
        }

        var name = similar[same].Name;
        similar.RemoveAt(same);
        return name;
    }

    private static string Stem(string name) => NumbersRegex().Replace(name, "");

    // What authors add after an import doesn't count: keys, feedback, and sections.
    private static (string Prompt, HashSet<string> Answers) Asked(string file)
    {
        var lines = file.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Skip(1).SkipWhile(line => line != "---").Skip(1)
            .TakeWhile(line => !line.StartsWith("## ", StringComparison.Ordinal))
            .ToList();
        var prompt = lines.TakeWhile(line => !AnswerRegex().IsMatch(line)).Where(line => line[0] != '>');
        var answers = lines.Where(line => AnswerRegex().IsMatch(line) && line.Any(char.IsLetterOrDigit))
            .Select(line => AnswerRegex().Replace(line, ""));
        return (string.Join(' ', prompt), answers.ToHashSet(StringComparer.Ordinal));
    }

    [GeneratedRegex("(-[0-9]+)+$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex NumbersRegex();

    [GeneratedRegex(@"^(- \[.\] |[0-9]+\. |\|)", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex AnswerRegex();
}
