using System.Net;
using AngleSharp.Dom;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Web.Hiring.Sets;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>What ends when an owner is removed, leaves, becomes a viewer, or deletes their account.</summary>
[Collection(nameof(SharedSmallApps))]
[Trait("Category", "Sampled")]
[Trait("Category", "CI")]
public sealed class LeavingTests(TeamApp app) : IAsyncLifetime
{
    private HiringTeam _team = null!;
    private HttpClient _leaver = null!;
    private Guid _user;
    private string _assessment = null!;

    public static TheoryData<string> Ways =>
        [.. Sweep.Sample(["is removed", "leaves", "becomes a viewer", "deletes their account"])];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Members => $"/teams/{_team.Id}/members";

    private string Keys => $"/teams/{_team.Id}/integrations";

    public async ValueTask InitializeAsync()
    {
        _team = await HiringTeam.Create(app);
        (_leaver, _user) = await _team.Joins(TeamRole.Owner);
        _assessment = await _team.Assesses("replication/overlap");
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Theory]
    [MemberData(nameof(Ways))]
    public async Task Their_invitations_end_also_for_a_page_that_is_open(string way)
    {
        var theirs = new Uri(await Makes(_leaver, Members, "invite", ("role", "Owner"))).AbsolutePath;
        var others = new Uri(await Makes(_team.Browser, Members, "invite", ("role", "Viewer"))).AbsolutePath;
        var friend = app.CreateClient();
        await friend.Register();
        var form = (await friend.Page(theirs)).QuerySelector("main form")!;

        await Goes(way);

        using var refused = await Send(friend, theirs, form);
        await friend.Page($"/teams/{_team.Id}", HttpStatusCode.NotFound);
        await friend.Page(theirs, HttpStatusCode.NotFound);
        await friend.Page(others);
    }

    [Theory]
    [MemberData(nameof(Ways))]
    public async Task An_owner_is_asked_about_their_keys_and_links_and_withdraws_them(string way)
    {
        var key = await Makes(_leaver, Keys, "create", ("name", "Theirs"), ("scope", "ReadSets"));
        var other = await Makes(_team.Browser, Keys, "create", ("name", "Ours"), ("scope", "ReadSets"));
        var link = new Uri(await Makes(_leaver, _assessment, "share", ("days", "90"))).AbsolutePath;
        Assert.Null((await _team.Browser.Page(Members)).QuerySelector(".leftovers"));

        await Goes(way);

        Assert.Contains(
            "made 1 API key and 1 link to results.",
            await Text(_team.Browser, $"/teams/{_team.Id}"),
            StringComparison.Ordinal);
        Assert.True(await Works(key));
        using var withdrawn = await _team.Browser.Submit(Members, ".leftovers form");
        Assert.Equal((false, true), (await Works(key), await Works(other)));
        await app.CreateClient().Page(link, HttpStatusCode.NotFound);
        Assert.Null((await _team.Browser.Page(Members)).QuerySelector(".leftovers"));
    }

    [Fact]
    public async Task Lists_name_the_maker_and_what_an_owner_keeps_goes_on_working()
    {
        var email = (await app.Services.GetRequiredService<TeamStore>().Find(_user, _team.Id, Cancel))!
            .Members.Single(member => member.Id == _user).Email;
        var key = await Makes(_leaver, Keys, "create", ("name", "Theirs"), ("scope", "ReadSets"));
        await Makes(_leaver, _assessment, "share", ("days", "7"));
        await Makes(_leaver, Members, "invite", ("role", "Viewer"));
        Assert.Contains($"Created by {email}", await Text(_team.Browser, Members), StringComparison.Ordinal);
        await Goes("is removed");

        using var kept = await _team.Browser.Submit(Members, ".leftovers form:has([value^=keep-])");

        Assert.Null((await _team.Browser.Page(Members)).QuerySelector(".leftovers"));
        Assert.True(await Works(key));
        Assert.Contains($"by {email}", await Text(_team.Browser, Keys), StringComparison.Ordinal);
        var links = await Text(_team.Browser, _assessment);
        Assert.Contains($"by {email}", links, StringComparison.Ordinal);
        Assert.Contains("Signed out, they'd see the names.", links, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("is removed", HttpStatusCode.NotFound)]
    [InlineData("leaves", HttpStatusCode.NotFound)]
    [InlineData("becomes a viewer", HttpStatusCode.OK)]
    public async Task Their_trial_runs_end_with_the_membership(string way, HttpStatusCode status)
    {
        var set = (await app.Services.GetRequiredService<QuestionSets>().ListForTeam(_user, _team.Id, Cancel))![0].Id;
        var run = (await app.Services.GetRequiredService<SetTrial>().Start(_user, _team.Id, set))!;
        await _leaver.Page(run);

        await Goes(way);

        await _leaver.Page(run, status);
    }

    /// <summary>Submits a form and returns the link or key that it creates.</summary>
    private static async Task<string> Makes(
        HttpClient browser, string address, string form, params (string Name, string Value)[] fields)
    {
        using var made = await browser.Submit(address, $"form:has([name=_handler][value={form}])", fields);
        return (await made.Page()).QuerySelector("#member-link, #api-key, #report-link")!.GetAttribute("value")!;
    }

    /// <summary>Sends a form of a page that was opened earlier.</summary>
    private static Task<HttpResponseMessage> Send(
        HttpClient browser, string address, IElement form, params (string Name, string Value)[] fields) =>
        browser.Post(
            address,
            [
                .. form.QuerySelectorAll("input[type=hidden]")
                    .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value")!)),
                .. fields,
            ]);

    private static async Task<string> Text(HttpClient browser, string address) =>
        (await browser.Page(address)).QuerySelector("main")!.TextContent;

    private async Task<bool> Works(string key)
    {
        using var program = app.CreateClient();
        program.DefaultRequestHeaders.Authorization = new("Bearer", key);
        using var answer = await program.GetAsync(new Uri("/api/v1/sets", UriKind.Relative), Cancel);
        return answer.IsSuccessStatusCode;
    }

    private async Task Goes(string way)
    {
        using var answer = await (way switch
        {
            "is removed" => _team.Browser.Submit(Members, $"form:has([value='remove-{_user}'])"),
            "leaves" => _leaver.Submit(Members, $"form:has([value='remove-{_user}'])"),
            "becomes a viewer" => _team.Browser.Submit(
                Members, $"form:has([value='role-{_user}'])", ("role", "Viewer")),
            _ => _leaver.Submit("/account/data", "main form", ("sure", "on")),
        });
        Assert.True(answer.StatusCode < HttpStatusCode.BadRequest, $"{way}: {answer.StatusCode}");
    }
}
