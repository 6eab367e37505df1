using System.Text.RegularExpressions;

namespace Interview.Playback.Widgets;

/// <summary>Part of a sentence or a formula, in the color of the quantity that it stands for.</summary>
public sealed partial record TextSpan(string Text, int? Hue = null)
{
    /// <summary>Parses the markup that <see cref="Narrators.ScenarioResult"/> describes.</summary>
    internal static IEnumerable<TextSpan> Parse(string markup, IReadOnlyList<WidgetControl> controls)
    {
        var position = 0;
        foreach (Match match in ColoredTextRegex().Matches(markup))
        {
            var key = match.Groups["key"].Value;
            var hue = char.IsAsciiDigit(key[0]) ? key[0] - '0' : controls.First(control => control.Name == key).Hue;
            yield return new TextSpan(markup[position..match.Index]);
            yield return new TextSpan(match.Groups["text"].Value, hue);
            position = match.Index + match.Length;
        }

        yield return new TextSpan(markup[position..]);
    }

    internal static string RemoveColors(string markup) => ColoredTextRegex().Replace(markup, "${text}");

    [GeneratedRegex(@"\[(?<key>[a-z0-9-]+)\|(?<text>[^\]]*)\]", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex ColoredTextRegex();
}
