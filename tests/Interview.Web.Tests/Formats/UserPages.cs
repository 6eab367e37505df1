using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Formats;

/// <summary>Reads the pages that show a user's own data, or their teams', by following links.</summary>
internal static partial class UserPages
{
    private static readonly string[] Lists =
        ["/progress", "/bookmarks", "/mock", "/partners", "/teams?all=yes", "/account"];

    /// <summary>Returns each page's text by its URL.</summary>
    /// <param name="mocks">All stored mocks. Not every one that a user can open has a link.</param>
    public static async Task<Dictionary<string, string>> Read(HttpClient browser, List<Guid> mocks)
    {
        var rooms = mocks.ConvertAll(mock => $"/mock/sessions/{mock}");
        string[] starts = [.. Lists, .. rooms, .. rooms.Select(room => $"{room}/report")];
        var pages = new Dictionary<string, string>(StringComparer.Ordinal);
        var seen = starts.ToHashSet(StringComparer.Ordinal);
        var waiting = new Queue<string>(starts);
        while (waiting.TryDequeue(out var url))
        {
            using var response = await browser.GetAsync(url, TestContext.Current.CancellationToken);
            Assert.True((int)response.StatusCode < 500, $"{url} answers {response.StatusCode}.");
            if (!response.IsSuccessStatusCode || response.Content.Headers.ContentType?.MediaType != "text/html")
            {
                continue;
            }

            var page = await response.Page();
            pages[url] = ReadText(page.QuerySelector("main") ?? page.Body!);
            foreach (var link in page.QuerySelectorAll("a[href]"))
            {
                var target = new Uri(response.RequestMessage!.RequestUri!, link.GetAttribute("href"));
                if (target.Host == "localhost" && IsOfStoredData(target) && seen.Add(target.PathAndQuery))
                {
                    waiting.Enqueue(target.PathAndQuery);
                }
            }
        }

        return pages;
    }

    /// <summary>Links with several parameters are left out: they only combine a list's filters.</summary>
    private static bool IsOfStoredData(Uri link) =>
        (Id().IsMatch(link.AbsolutePath) || link.AbsolutePath.StartsWith("/speak/", StringComparison.Ordinal))
        && !link.Query.Contains('&', StringComparison.Ordinal);

    private static string ReadText(IElement main)
    {
        var texts = main.Descendants<IText>()
            .Where(text => text.ParentElement?.LocalName is not ("script" or "style"))
            .Select(text => text.Data)
            .Concat(main.QuerySelectorAll("input:not([type=hidden])").Select(input => input.GetAttribute("value")));
        return string.Join(
            ' ', string.Join(' ', texts).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    [GeneratedRegex("[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Id();
}
