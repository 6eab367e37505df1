namespace Interview.Questions;

/// <summary>Turns headings into URL fragments the way GitHub does, so links work there and in the app.</summary>
public static class Anchors
{
    /// <summary>Keeps the manual's anchors apart from the layout's IDs.</summary>
    internal const string ManualPrefix = "doc-";

    public static string FromHeading(string heading) => string
        .Concat(heading.Where(character => char.IsLetterOrDigit(character) || character is ' ' or '-' or '_'))
        .Replace(' ', '-')
        .ToLowerInvariant();

    public static string GetManualUrl(string slug, string heading) =>
        $"/docs/{slug}#{ManualPrefix}{FromHeading(heading)}";
}
