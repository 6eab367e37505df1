using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>Checks the HTML that the server sends for every page.</summary>
[Trait("Category", "CI")]
public sealed class PageMarkupTests(Chromium chromium, FilledApp app)
    : TourTest(chromium, app), IClassFixture<FilledApp>
{
    private const string SearchBoxes = "[type=search], [name=q], [name=merge]";

    /// <summary>MudBlazor's fields always have this one, which is far above every limit of the app.</summary>
    private const string DefaultLimit = "[maxlength='524288']";

    [Fact]
    public async Task Every_form_has_its_owner_no_field_cuts_text_and_every_link_finds_its_part_of_the_manual()
    {
        await SignIn(Visitor);
        var findings = new List<string>();
        var manualLinks = new HashSet<string>(StringComparer.Ordinal);

        foreach (var url in Addresses)
        {
            var page = await Load(url);
            findings.AddRange(FindViolations(page).Select(violation => $"{url} has {violation}"));
            var links = page.QuerySelectorAll("a[href^='/docs/']");
            manualLinks.UnionWith(links.Select(link => link.GetAttribute("href")!));
        }

        Assert.Contains(manualLinks, link => link.Contains('#', StringComparison.Ordinal));
        foreach (var link in manualLinks.Select(link => new Uri(App.Address, link)))
        {
            var target = link.Fragment.Length == 0 ? "article h2" : link.Fragment;
            if ((await Load(link.AbsolutePath)).QuerySelector(target) is null)
            {
                findings.Add($"The manual has no {link.AbsolutePath}{link.Fragment}");
            }
        }

        Assert.True(findings.Count == 0, string.Join('\n', findings));
    }

    private static IEnumerable<string> FindViolations(IHtmlDocument page)
    {
        foreach (var form in page.QuerySelectorAll("form[method=post]:not(:has([name=_owner]))"))
        {
            yield return $"a form without its owner: {form.GetAttribute("action")}";
        }

        // With maxlength, a browser drops the rest of a pasted text. A search box's text isn't stored.
        foreach (var field in page.QuerySelectorAll($"[maxlength]:not({SearchBoxes}, {DefaultLimit})"))
        {
            yield return $"a field with maxlength instead of data-max-length: {field.GetAttribute("name")}";
        }
    }

    private async Task<IHtmlDocument> Load(string url) =>
        new HtmlParser().ParseDocument(await (await Visitor.Context.APIRequest.GetAsync(url)).TextAsync());
}
