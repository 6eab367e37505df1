namespace Interview.Web.Features.Guides;

/// <summary>What is typed into the field above a list. A part of a word is enough.</summary>
internal static class TypedWords
{
    /// <summary>Whether each word is in one of the texts; without words, everything fits.</summary>
    public static bool AreIn(string? words, params string[] texts) => Array.TrueForAll(
        words?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [],
        word => Array.Exists(texts, text => text.Contains(word, StringComparison.OrdinalIgnoreCase)));
}
