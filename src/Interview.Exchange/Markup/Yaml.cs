using System.Text;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Markup;

/// <summary>Writes YAML front matter values.</summary>
internal static partial class Yaml
{
    /// <summary>A value, in quotes where it could be read as something else.</summary>
    public static string Text(string value)
    {
        if (PlainRegex().IsMatch(value) && !value.Contains(": ", StringComparison.Ordinal) && value != "null")
        {
            return value;
        }

        var quoted = new StringBuilder("\"");
        foreach (var letter in value.Where(letter => letter == '\n' || !char.IsControl(letter)))
        {
            quoted.Append(letter switch { '"' => "\\\"", '\\' => "\\\\", '\n' => "\\n", _ => letter.ToString() });
        }

        return quoted.Append('"').ToString();
    }

    /// <summary>A key with a line for each value; nothing if there is none.</summary>
    public static string List(string key, IEnumerable<string> values)
    {
        var lines = string.Concat(values.Select(value => $"  - {Text(value)}\n"));
        return lines.Length > 0 ? $"{key}:\n{lines}" : "";
    }

    [GeneratedRegex(
        @"^[\p{L}0-9]([\p{L}0-9 ""'(),./<=>%+;?!:\-]*[\p{L}0-9""'()./<=>%+;?!])?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex PlainRegex();
}
