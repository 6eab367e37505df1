using System.Globalization;

namespace Interview.Web.Components;

/// <summary>Reads the text of a bound field, which is null where the form didn't have it.</summary>
/// <remarks>
/// Fields are bound as text. Bound as numbers or enums, what can't be parsed would be a status 400 at an endpoint, and
/// a silent default on a page.
/// </remarks>
internal static class FormText
{
    /// <summary>What was typed in a text area, with the line ends that its limit counted.</summary>
    public static string Lines(string? text) => (text ?? "").ReplaceLineEndings("\n").Trim();

    /// <summary>A whole number; null where it is none.</summary>
    public static int? Number(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>One of the values of an enum; null where it is none of them.</summary>
    public static T? Choice<T>(string? text)
        where T : struct, Enum => Enum.TryParse<T>(text, out var chosen) && Enum.IsDefined(chosen) ? chosen : null;
}
