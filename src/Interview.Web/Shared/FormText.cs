using System.Globalization;

namespace Interview.Web.Shared;

/// <summary>Parses bound form fields, which are null if the form omitted them.</summary>
/// <remarks>
/// Fields are bound as text. Bound as numbers or enums, what can't be parsed would be a status 400 at an endpoint, and
/// a silent default on a page.
/// </remarks>
internal static class FormText
{
    /// <summary>Normalizes a text area's value to the line endings that its length limit counted.</summary>
    public static string NormalizeLines(string? text) => (text ?? "").ReplaceLineEndings("\n").Trim();

    /// <summary>Parses an integer, or returns null if the text isn't one.</summary>
    public static int? ParseInt(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Parses an enum value, or returns null if the text isn't one.</summary>
    public static T? ParseEnum<T>(string? text, bool ignoreCase = false)
        where T : struct, Enum =>
        Enum.TryParse<T>(text, ignoreCase, out var chosen) && Enum.IsDefined(chosen) ? chosen : null;
}
