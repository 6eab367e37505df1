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
        _existing = existing;
        _identified = identified;
        _names = new FileNames(existing.Keys.Concat(coming));
        var candidates = existing.Where(file => !identified.Contains(file.Key))
            .OrderBy(file => file.Key.Length)
            .ThenBy(file => file.Key, StringComparer.Ordinal)
            .Select(file => (Name: file.Key, Asked: AskedText.Parse(file.Value)));
        _unclaimed = candidates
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

        var (prompt, answers) = AskedText.Parse(file.Text);
        var similar = _unclaimed.GetValueOrDefault((Stem(file.Name), prompt), []);
        var matchIndex = similar.FindIndex(other => HasAtLeastHalfOf(other.Answers, answers));
        if (matchIndex < 0)
        {
            return _existing.ContainsKey(file.Name) ? _names.Reserve(file.Name) : file.Name;
        }

        var name = similar[matchIndex].Name;
        similar.RemoveAt(matchIndex);
        return name;
    }

    private static bool HasAtLeastHalfOf(HashSet<string> candidate, HashSet<string> answers) =>
        answers.Count(candidate.Contains) * 2 >= answers.Count;

    private static string Stem(string name) => NumberSuffixRegex().Replace(name, "");

    [GeneratedRegex("(-[0-9]+)+$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex NumberSuffixRegex();
}
