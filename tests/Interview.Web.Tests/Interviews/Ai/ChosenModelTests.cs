using System.IO.Compression;
using System.Net;
using System.Text.Json;
using AngleSharp.Html.Dom;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;

namespace Interview.Web.Tests.Interviews.Ai;

/// <summary>A learner chooses a model in Settings, on an app that listens only on loopback.</summary>
public sealed class ChosenModelTests : IAsyncDisposable
{
    private const string Key = "sk-never-shown";

    private readonly ChatServer _server = new() { Reply = AiApp.Reply };
    private readonly AppWithClock _app = new();
    private readonly CookieContainer _cookies = new();
    private readonly HttpClient _browser;

    public ChosenModelTests()
    {
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false, CookieContainer = _cookies };
        _browser = new HttpClient(handler) { BaseAddress = _app.Listen() };
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        _browser.Dispose();
        await _app.DisposeAsync();
        await _server.DisposeAsync();
    }

    [Fact]
    public async Task A_model_hears_answers_as_soon_as_it_is_chosen_and_not_before_or_after()
    {
        var room = await _browser.StartSolo();
        var page = await _browser.Step(await _browser.SkipTo(room, "dive-1"), "answer", ("text", AiApp.Answer));

        var listed = (await Connect(_server.Address, Key)).QuerySelectorAll("#ai option");
        Assert.Equal(["large", "small"], listed.Select(option => option.TextContent));
        await _browser.RequestReply(page);
        Assert.Empty(_server.Requests);

        await Press("choose", ("model", "small"));
        Assert.Equal("<q>Hm.</q>", (await _browser.RequestReply(page)).GetProperty("reaction").GetString());
        Assert.Equal($"Bearer {Key}", _server.Authorization);

        await Press("disconnect");
        Assert.Equal((null, 0), (await FindModel(), await _app.Count("chosen_models")));
    }

    [Fact]
    public async Task My_own_model_hears_my_own_question_before_its_first_answer_is_stored()
    {
        var page = await ModelAccessTests.AnswerOwnQuestion(_app, _browser);
        await Connect(_server.Address, Key);
        await Press("choose", ("model", "small"));

        await _browser.RequestReply(page);

        Assert.Equal("Why do leases expire?", _server.Prompt.GetProperty("question").GetString());
    }

    [Fact]
    public async Task The_key_is_encrypted_is_in_no_page_or_download_and_never_goes_to_another_address()
    {
        _server.Status = 401;
        var pages = new[] { await Connect(_server.Address, Key), await Press("try", ("model", "small")) };
        var download = await _browser.GetStreamAsync(new Uri("/account/data.zip", UriKind.Relative), Cancel);
        await using var zip = new ZipArchive(download);
        var files = zip.Entries.Select(entry => new StreamReader(entry.Open()).ReadToEnd()).ToList();
        var stored = (string)(await _app.Query("SELECT encrypted_key FROM chosen_models"))!;

        Assert.Contains("Check the API key.", pages[1].Read("#ai"), StringComparison.Ordinal);
        Assert.Contains(files, text => text.Contains(_server.Address, StringComparison.Ordinal));
        Assert.All(
            pages.Select(page => page.DocumentElement.OuterHtml).Concat(files),
            text => Assert.DoesNotMatch($"{Key}|{stored}", text));
        Assert.DoesNotContain(Key, stored, StringComparison.Ordinal);

        await using var other = new ChatServer { Reply = AiApp.Reply };
        await Connect(other.Address, key: "");
        await Press("try", ("model", "small"));
        Assert.Equal("Bearer none", other.Authorization);
    }

    [Theory]
    [InlineData("X-Forwarded-For", "198.51.100.9")]
    [InlineData("Host", "rebound.example")]
    public async Task A_proxy_or_another_host_name_cannot_see_use_or_change_it(string header, string value)
    {
        await Connect(_server.Address, Key);
        await Press("choose", ("model", "small"));
        _browser.DefaultRequestHeaders.Add("Cookie", _cookies.GetCookieHeader(_browser.BaseAddress!));
        _browser.DefaultRequestHeaders.Add(header, value);

        using var changed = await _browser.Post(
            "/settings",
            ("_handler", "ai"),
            ("act", "disconnect"));

        Assert.Null((await _browser.Page("/settings")).QuerySelector("#ai"));
        Assert.Equal((null, 1), (await FindModel(), await _app.Count("chosen_models")));
    }

    [Theory]
    [InlineData("http://ai.example/v1", "", "starts with https://")]
    [InlineData("https://me:secret@ai.example/v1", "", "without a password")]
    [InlineData("https://ai.example/v1", "two words", "isn't an API key")]
    public async Task An_unsafe_address_or_a_broken_key_is_refused(string address, string key, string message)
    {
        var page = await Connect(address, key);

        Assert.Contains(message, page.Read("#ai [role=alert]"), StringComparison.Ordinal);
        Assert.Equal(0, await _app.Count("chosen_models"));
    }

    [Fact]
    public async Task Trying_a_model_warns_if_it_credits_a_list_of_keywords()
    {
        _server.Reply = """{"checks": [{"n": 1, "mark": "said", "quote": "unknown outcome"}], "reaction": "Fine."}""";
        await Connect(_server.Address, Key);

        var page = await Press("try", ("model", "small"));

        Assert.Contains("It gave credit to a bad answer.", page.Read("#ai"), StringComparison.Ordinal);
        Assert.Equal(3, _server.Requests.Count);
    }

    private async Task<string?> FindModel() =>
        (await _browser.GetFromJsonAsync<JsonElement>("/speak/listeners", Cancel)).GetProperty("model").GetString();

    private Task<IHtmlDocument> Connect(string address, string key) =>
        Press("connect", ("provider", ""), ("address", address), ("key", key));

    private async Task<IHtmlDocument> Press(string act, params (string Name, string Value)[] fields)
    {
        using var response = await _browser.Submit("/settings", "#ai form", [("act", act), .. fields]);
        return response.Headers.Location is null ? await response.Page() : await _browser.Page("/settings");
    }
}
