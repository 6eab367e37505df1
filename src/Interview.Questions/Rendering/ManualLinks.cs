using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Interview.Questions.Rendering;

/// <summary>The manual's links are written for the repository. This converts them for the app.</summary>
internal static class ManualLinks
{
    private const string LocalApp = "http://localhost:5080/";
    private const string WebRoot = "../../wwwroot/";
    private const string RepositoryRoot = "../../";

    public static void Convert(MarkdownDocument document, string slug)
    {
        foreach (var link in document.Descendants<LinkInline>().ToList())
        {
            var url = link.Url ?? "";
            if (FindAppUrl(url, slug) is { } appUrl)
            {
                link.Url = appUrl;
            }
            else if (!link.IsImage && url.StartsWith("../", StringComparison.Ordinal))
            {
                // The manual is in content/docs, so a single ".." stands for the content folder.
                var path = url.StartsWith(RepositoryRoot, StringComparison.Ordinal)
                    ? url[RepositoryRoot.Length..]
                    : $"content{url["..".Length..]}";
                var text = $"{PlainText.Extract(link)} ({path.Split('#')[0]} in the repository)";
                link.ReplaceBy(new LiteralInline(text), copyChildren: false);
            }
        }
    }

    private static string? FindAppUrl(string url, string slug)
    {
        if (Array.Find([LocalApp, WebRoot], root => url.StartsWith(root, StringComparison.Ordinal)) is { } prefix)
        {
            return $"/{url[prefix.Length..]}";
        }

        var parts = url.Split('#', 2);
        var fragment = parts.Length == 2 ? $"#{Anchors.ManualPrefix}{parts[1]}" : "";
        var isSamePage = url.StartsWith('#');
        var file = isSamePage ? $"{slug}.md" : parts[0];
        var isManualPage = file.EndsWith(".md", StringComparison.Ordinal) && !file.AsSpan().ContainsAny('/', ':');
        return isManualPage ? $"/docs/{Path.GetFileNameWithoutExtension(file)}{fragment}" : null;
    }
}
