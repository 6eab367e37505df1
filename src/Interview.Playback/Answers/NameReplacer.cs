using System.Text.RegularExpressions;

namespace Interview.Playback.Answers;

/// <summary>Puts a question's own words into a picture. It replaces whole words, and prefers longer phrases.</summary>
internal sealed class NameReplacer(IReadOnlyDictionary<string, string> names)
{
    private string Pattern => field ??= BuildPattern();

    public string Replace(string text)
    {
        if (names.Count == 0)
        {
            return text;
        }

        return Regex.Replace(text, Pattern, match => names[match.Value], RegexOptions.None, Regex.InfiniteMatchTimeout);
    }

    /// <summary>Replaces a result's value if it's a word. A number stays, because it could count anything.</summary>
    public string ReplaceValue(string value) => value.Any(char.IsLetter) ? Replace(value) : value;

    private string BuildPattern()
    {
        var longestFirst = names.Keys.OrderByDescending(name => name.Length).Select(Regex.Escape);
        return $@"(?<!\w)(?:{string.Join('|', longestFirst)})(?!\w)";
    }
}
