using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Html.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study;

public sealed partial class SettingsPageTests(App app) : IClassFixture<App>
{
    private static readonly (string Name, string Value)[] Usual =
        [("theme", "System"), ("motion", "System"), ("retention", "90"), ("zone", "")];

    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task Until_something_is_chosen_all_is_as_the_system_has_it()
    {
        var page = await _browser.Page("/settings");

        Assert.False(page.DocumentElement.HasAttribute("data-theme"));
        Assert.False(page.DocumentElement.HasAttribute("data-motion"));
        Assert.Equal("light dark", page.QuerySelector("meta[name=color-scheme]")!.GetAttribute("content"));
    }

    [Fact]
    public async Task What_is_saved_holds_on_every_page_from_its_first_byte()
    {
        await Save(("theme", "Dark"), ("motion", "Reduced"), ("certainty", "on"), ("zone", "Asia/Tokyo"));

        foreach (var address in new[] { "/settings", "/", "/nowhere" })
        {
            using var answer = await _browser.GetAsync(
                new Uri(address, UriKind.Relative), TestContext.Current.CancellationToken);
            var page = await answer.Page();
            Assert.Equal("dark", page.DocumentElement.GetAttribute("data-theme"));
            Assert.Equal("reduced", page.DocumentElement.GetAttribute("data-motion"));
            Assert.Equal("dark", page.QuerySelector("meta[name=color-scheme]")!.GetAttribute("content"));
        }

        var saved = await _browser.Page("/settings");
        Assert.Equal("Asia/Tokyo", Field(saved, "zone"));
        Assert.DoesNotContain("UTC", saved.QuerySelectorAll(".hint")[^1].TextContent, StringComparison.Ordinal);
        var start = await _browser.Page("/quiz/distributed-systems-30");
        Assert.All(start.QuerySelectorAll("input[name=certainty]"), box => Assert.True(box.HasAttribute("checked")));
    }

    [Fact]
    public async Task A_quiz_asks_for_confidence_as_the_settings_say()
    {
        await Save(("certainty", "on"));

        using var start = await _browser.Submit("/quiz/distributed-systems-30", "form.ways");

        var session = start.Headers.Location!.OriginalString.Split('/')[^1].ToUpperInvariant();
        Assert.Equal(1L, await app.Query(
            "SELECT asks_certainty FROM sessions WHERE upper(id) = $id", ("$id", session)));
    }

    [Fact]
    public async Task A_theme_that_is_none_leaves_the_one_before()
    {
        await Save(("theme", "Dark"));
        await Save(("theme", "99"));

        Assert.Equal("Dark", Field(await _browser.Page("/settings"), "theme"));
    }

    [Theory]
    [InlineData("retention", "98", "from 70 to 97")]
    [InlineData("retention", "0,9", "from 70 to 97")]
    [InlineData("zone", "Europe/Atlantis", "one from the list")]
    public async Task A_value_that_cannot_be_used_is_named_and_nothing_is_saved(string field, string value, string says)
    {
        using var answer = await _browser.Submit("/settings", "main form", With((field, value), ("theme", "Dark")));
        var page = await answer.Page();

        Assert.Contains(says, page.QuerySelector("[role=alert]")!.TextContent, StringComparison.Ordinal);
        Assert.Equal("Dark", Field(page, "theme"));
        Assert.False((await _browser.Page("/settings")).DocumentElement.HasAttribute("data-theme"));
    }

    [Theory]
    [InlineData("de-DE,de;q=0.9,en;q=0.8", "such as 0,5 and")]
    [InlineData("en-US,en;q=0.9", "such as 0.5 and")]
    [InlineData("xx", "such as 0.5 and")]
    [InlineData("", "such as 0.5 and")]
    public async Task Numbers_are_written_as_the_browser_asks(string languages, string says) =>
        Assert.Contains(says, await Text("/settings", languages), StringComparison.Ordinal);

    [Theory]
    [InlineData("/scenarios/quorum?n=5&w=3&r=3&said=both")]
    [InlineData("/scenarios")]
    [InlineData("/search?level=3&topic=replication")]
    public async Task Drawings_addresses_and_what_the_simulator_says_are_the_same_for_all(string address) =>
        Assert.Equal(await Text(address, "en-US"), await Text(address, "sv-SE"));

    private static string? Field(IHtmlDocument page, string name) =>
        page.QuerySelector($"input[name={name}]")!.GetAttribute("value");

    private static (string, string)[] With(params (string Name, string Value)[] chosen) =>
        [.. Usual.Where(field => !chosen.Any(item => item.Name == field.Name)), .. chosen];

    private async Task Save(params (string Name, string Value)[] chosen)
    {
        using var answer = await _browser.Submit("/settings", "main form", With(chosen));
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
    }

    /// <summary>Fetches a page with the given language preferences, and removes per-request values.</summary>
    private async Task<string> Text(string address, string languages)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        request.Headers.TryAddWithoutValidation("Accept-Language", languages);
        using var answer = await _browser.SendAsync(request, TestContext.Current.CancellationToken);
        return Protected().Replace(await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken), "");
    }

    [GeneratedRegex(
        """<!--Blazor[^>]*-->|value="CfDJ8[^"]*"|id="switch\w{8}"|\w{8}(-\w{4}){3}-\w{12}""",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Protected();
}
