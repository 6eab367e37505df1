using System.Net;
using AngleSharp.Html.Dom;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Shared;

/// <summary>A form stays open in one tab, while someone signs in or out in another.</summary>
[Collection(nameof(SharedApp))]
public sealed class FormOwnerTests(App app)
{
    private const string NoteUrl = "/bookmarks/note/scenario/quorum";
    private const string Note = "Ask about sloppy quorums.";

    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData(false), InlineData(true)]
    public async Task A_visitor_who_signs_up_keeps_what_they_typed(bool hasSavedSomething)
    {
        if (hasSavedSomething)
        {
            await _browser.StartQuiz();
        }

        var tab = await _browser.Page(NoteUrl);
        await _browser.Register();

        Assert.Equal(HttpStatusCode.Redirect, await Send(tab));
        Assert.Equal(Note, await ReadNote());
    }

    [Fact]
    public async Task One_accounts_form_stores_nothing_for_the_next_account()
    {
        var other = await app.CreateClient().Register();
        await _browser.Register();
        var tab = await _browser.Page(NoteUrl);
        using var signedOut = await _browser.SubmitEarlierForm("/account", "sign-out");
        using var signedIn = await _browser.SignIn(other);

        Assert.Equal(HttpStatusCode.BadRequest, await Send(tab));
        Assert.Equal("", await ReadNote());
    }

    [Fact]
    public async Task A_visitors_form_stores_nothing_for_another_visitor()
    {
        var first = app.CreateClient();
        await first.StartQuiz();
        await _browser.StartQuiz();

        Assert.Equal(HttpStatusCode.BadRequest, await Send(await first.Page(NoteUrl)));
    }

    [Fact]
    public async Task No_browser_or_proxy_may_keep_a_page_that_names_its_user()
    {
        await _browser.Register();

        using var response = await _browser.GetAsync(
            new Uri(NoteUrl, UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.True(response.Headers.CacheControl?.NoStore);
    }

    private async Task<HttpStatusCode> Send(IHtmlDocument tab)
    {
        var hidden = tab.QuerySelectorAll("main form [type=hidden]")
            .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value") ?? ""));
        using var response = await _browser.Post(NoteUrl, [.. hidden, ("note", Note)]);
        return response.StatusCode;
    }

    private async Task<string> ReadNote() => (await _browser.Page(NoteUrl)).Read("main textarea");
}
