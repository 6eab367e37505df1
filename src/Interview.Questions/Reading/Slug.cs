using System.Buffers;

namespace Interview.Questions.Reading;

/// <summary>Validates URL slugs: lowercase letters, digits, and hyphens.</summary>
internal static class Slug
{
    private const int MaxLength = 80;

    private static readonly SearchValues<char> Allowed =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyz0123456789-");

    /// <summary>Determines whether a text is a valid slug.</summary>
    public static bool Is(ReadOnlySpan<char> text) =>
        text.Length is > 0 and <= MaxLength && !text.ContainsAnyExcept(Allowed);

    /// <summary>Whether a text is a subject and a name with a slash between them.</summary>
    public static bool IsPath(string text) => text.Split('/') is [var subject, var name] && Is(subject) && Is(name);
}
