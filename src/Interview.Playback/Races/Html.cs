using System.Text;
using System.Xml.Linq;
using Interview.Playback.Runs;

namespace Interview.Playback.Races;

/// <summary>Builds the race widget's markup. Text and attribute values are always escaped.</summary>
public static class Html
{
    /// <summary>Creates an element. The empty text gives it an end tag, which HTML requires.</summary>
    internal static XElement Element(string name, string? cssClass, params object?[] content) =>
        new(name, Attribute("class", cssClass), "", content);

    /// <summary>Creates an attribute, or returns null if the value is null or false.</summary>
    internal static XAttribute? Attribute(string name, object? value) => value switch
    {
        null or false => null,
        Enum => new(name, $"{value}".ToLowerInvariant()),
        _ => new(name, value),
    };

    internal static XElement ScreenReaderText(string text) => Element("span", "visually-hidden", text);

    /// <summary>Creates a button that submits a selection, or a disabled one if there's none.</summary>
    /// <param name="key">Identifies the button across frames, so that it keeps the focus.</param>
    internal static XElement Button(string key, RaceSelection? selection, params object?[] content) => Element(
        "button",
        null,
        Attribute("name", ScenarioState.SelectionKey),
        Attribute("value", selection?.ToString()),
        Attribute("disabled", selection is null ? "" : null),
        Attribute("data-focus", key),
        content);

    /// <summary>Serializes elements, optionally putting an embed's own names into their text.</summary>
    public static string Render(IEnumerable<XElement> elements, Func<string, string>? rename = null)
    {
        var html = new StringBuilder();
        foreach (var element in elements)
        {
            if (rename is not null)
            {
                foreach (var text in element.DescendantNodes().OfType<XText>().Where(IsProse))
                {
                    text.Value = rename(text.Value);
                }
            }

            html.Append(element.ToString(SaveOptions.DisableFormatting));
        }

        return html.ToString();
    }

    /// <summary>Renders a board with a question's own names, except in statements: those stay as they ran.</summary>
    internal static string RenderWithNames(XElement board, Func<string, string> replace)
    {
        foreach (var text in board.DescendantNodes().OfType<XText>().Where(text => !IsStatement(text)))
        {
            text.Value = replace(text.Value);
        }

        return Render([board]);
    }

    private static bool IsStatement(XText text) =>
        text.Ancestors("code").Any(code => code.Parent?.Attribute("class")?.Value == "race-code");

    private static bool IsProse(XText text) => !text.Ancestors("code").Any();
}
