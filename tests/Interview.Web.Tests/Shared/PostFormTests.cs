using System.Net;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Shared;

/// <summary>What every form gets from <c>PostForm</c>, shown on the form that renames a team.</summary>
public sealed class PostFormTests(SmallApp app) : IClassFixture<SmallApp>, IAsyncLifetime
{
    private Member _owner = null!;
    private string _url = "";

    public async ValueTask InitializeAsync()
    {
        _owner = await Member.Register(app);
        _url = $"{await _owner.CreatesTeam()}/settings";
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_refusal_shows_in_the_form_with_what_was_typed()
    {
        using var response = await _owner.Sends(_url, "rename", ("name", "See https://example.org"));

        var form = (await response.Page()).QuerySelector("form:has([value=rename])")!;
        Assert.StartsWith("Give your team a name", form.Read("[role=alert]"), StringComparison.Ordinal);
        Assert.Equal("See https://example.org", form.QuerySelector("[name=name]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task A_success_is_told_once_and_only_on_its_page()
    {
        using var response = await _owner.Sends(_url, "rename", ("name", "Ledger"));

        Assert.Null((await _owner.Browser.Page("/progress")).QuerySelector(".form-notice"));
        Assert.Equal("The team is renamed.", (await _owner.Browser.Page(_url)).Read(".form-notice"));
        Assert.Null((await _owner.Browser.Page(_url)).QuerySelector(".form-notice"));
    }

    [Fact]
    public async Task A_press_that_arrives_again_gets_the_first_answer_and_does_not_run()
    {
        using var first = await Rename("First", key: "one");
        using var other = await Rename("Second", key: "two");

        using var again = await Rename("First", key: "one");

        Assert.Equal((HttpStatusCode.Redirect, first.Headers.Location), (again.StatusCode, again.Headers.Location));
        Assert.Equal("Second", await ReadName());
    }

    [Fact]
    public async Task A_press_whose_server_died_does_not_run_again_and_says_so()
    {
        using var first = await Rename("First", key: "one");
        using var other = await Rename("Second", key: "two");
        await app.Query("UPDATE presses SET response = NULL");

        using var early = await Rename("First", key: "one");
        await app.Query("UPDATE presses SET at = at - 60000");
        using var late = await Rename("First", key: "one");

        Assert.Equal(HttpStatusCode.ServiceUnavailable, early.StatusCode);
        Assert.Contains("Check whether", (await late.Page()).Read(".form-notice"), StringComparison.Ordinal);
        Assert.Equal("Second", await ReadName());
    }

    private Task<HttpResponseMessage> Rename(string name, string key)
    {
        _owner.Browser.DefaultRequestHeaders.Remove("Idempotency-Key");
        _owner.Browser.DefaultRequestHeaders.Add("Idempotency-Key", key);
        return _owner.Sends(_url, "rename", ("name", name));
    }

    private async Task<string?> ReadName() =>
        (await _owner.Browser.Page(_url)).QuerySelector("form:has([value=rename]) [name=name]")!.GetAttribute("value");
}
