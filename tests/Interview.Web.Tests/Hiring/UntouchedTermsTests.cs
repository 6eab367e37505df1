using AngleSharp.Html.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring;

/// <summary>Two tabs edit the same test or invitation, and each changes only the fields that it touched.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class UntouchedTermsTests(SmallApp app) : IAsyncLifetime
{
    private Member _owner = null!;
    private string _test = "";

    private string InTenDays => $"{app.Clock.GetUtcNow().AddDays(10):yyyy-MM-dd}T12:00";

    public async ValueTask InitializeAsync()
    {
        _owner = await Member.Register(app);
        var team = await _owner.CreatesTeam();
        _test = Member.GetListUrl(await _owner.Assesses(team, await _owner.Publishes(team)));
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task An_older_tab_of_the_settings_undoes_nothing()
    {
        var url = $"{_test}/terms";
        var older = await Open(url, "invite");
        (string Name, string Value)[] changes =
        [
            ("opens", "2020-01-01T12:00"), ("closes", InTenDays), ("keep", "2090-01-01T12:00"), ("days", "5"),
            ("minutes", "45"), ("extraMost", "0"), ("shows", "Nothing"), ("help", "Ai"), ("contact", "Ann"),
            ("contactEmail", "ann@example.org"), ("welcome", "Hello."), ("reminds", "on"), ("focus", "on"),
            ("pastes", "on"), ("survey", "on"), ("edits", "on"), ("letter", "Start here: {link}"),
        ];
        await Send(url, await Open(url, "invite"), changes);

        await Send(url, older, ("title", "Staff"));

        var saved = await Open(url, "invite");
        Assert.All(changes, change => Assert.Equal(change.Value, saved[change.Name]));
        Assert.Equal("Staff", saved["title"]);
    }

    [Theory]
    [InlineData("deadline", "minutes")]
    [InlineData("minutes", "deadline")]
    public async Task An_older_tab_of_an_invitation_undoes_nothing(string first, string second)
    {
        using var invited = await _owner.Sends($"{_test}/invite", "invite", ("people", "Ann <ann@example.org>"));
        var url = $"{_test}?edit={Member.FindCandidate(await _owner.Browser.Page(_test))}";
        var older = await Open(url, "extra");
        var values = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["deadline"] = InTenDays,
            ["minutes"] = "15",
        };

        await Send(url, await Open(url, "extra"), (first, values[first]), ("earlier", InTenDays));
        await Send(url, older, (second, values[second]), ("earlier", InTenDays));

        var saved = await Open(url, "extra");
        Assert.Equal((InTenDays, "15"), (saved["deadline"], saved["minutes"]));
    }

    /// <summary>Returns what a browser would post for an untouched form.</summary>
    private async Task<Dictionary<string, string>> Open(string url, string name)
    {
        var form = (await _owner.Browser.Page(url)).QuerySelector($"form:has([name=_handler][value={name}])")!;
        return form.QuerySelectorAll(":is(input, select, textarea)[name]")
            .Where(field => !field.Matches("[type=checkbox], [type=radio]") || field.HasAttribute("checked"))
            .ToDictionary(
                field => field.GetAttribute("name")!,
                field => field switch
                {
                    IHtmlTextAreaElement => field.TextContent,
                    IHtmlSelectElement => field.QuerySelector("[selected]")?.GetAttribute("value") ?? "",
                    _ => field.GetAttribute("value") ?? "",
                },
                StringComparer.Ordinal);
    }

    private async Task Send(string url, Dictionary<string, string> form, params (string Name, string Value)[] changes)
    {
        var fields = changes.UnionBy(
            form.Select(field => (Name: field.Key, field.Value)), field => field.Name, StringComparer.Ordinal);
        using var response = await _owner.Browser.Post(url, [.. fields]);
        Assert.Null((await response.Page()).QuerySelector("main [role=alert]")?.TextContent);
    }
}
