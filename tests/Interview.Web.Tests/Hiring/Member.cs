using AngleSharp.Dom;
using Interview.Data.Accounts;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>A test driver for a signed-in team member.</summary>
internal sealed class Member
{
    private readonly App _app;

    private Member(App app, HttpClient browser, Guid id)
    {
        (_app, Browser, Id) = (app, browser, id);
    }

    public HttpClient Browser { get; }

    public Guid Id { get; }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Makes an account.</summary>
    public static async Task<Member> Register(App app)
    {
        var browser = app.CreateClient();
        return await FindByEmail(app, browser, await browser.Register());
    }

    /// <summary>Returns the member with the given email address, who's already signed in to the browser.</summary>
    public static async Task<Member> FindByEmail(App app, HttpClient browser, string email)
    {
        await using var scope = app.Services.CreateAsyncScope();
        var account = await scope.ServiceProvider.GetRequiredService<UserManager<Account>>().FindByEmailAsync(email);
        return new Member(app, browser, account!.Id);
    }

    /// <summary>Creates a team and returns its URL.</summary>
    public async Task<string> CreatesTeam()
    {
        using var created = await Browser.Submit("/teams?all=yes", "main form", ("name", "Payments"));
        return created.Target()!;
    }

    /// <summary>Adds a new user to this member's team.</summary>
    public async Task<Member> Invites(string team, TeamRole role)
    {
        using var invited = await Sends($"{team}/members", "invite", ("role", $"{role}"));
        var link = (await invited.Page()).QuerySelector("#member-link")!.GetAttribute("value")!;
        var colleague = await Register(_app);
        using var joined = await colleague.Sends(new Uri(link).AbsolutePath, "join");
        Assert.Equal(team, joined.Target());
        await _app.Services.GetRequiredService<ViewerAccess>()
            .SetAssessments(Id, Guid.Parse(team.Split('/')[^1]), colleague.Id, assessments: null, Cancel);
        return colleague;
    }

    /// <summary>Writes a question as the Add dialog does.</summary>
    public Task<(Question? Question, string? Problem)> Writes(string team, string text) => _app.Services
        .GetRequiredService<QuestionWriter>().Add(Id, Guid.Parse(team.Split('/')[^1]), new QuestionDraft(text));

    /// <summary>Publishes a set with one fixed question, and returns its URL.</summary>
    public async Task<string> Publishes(string team, string question = "replication/overlap")
    {
        using var created = await Sends(team, "new-set");
        var address = created.Target()!;
        var (id, set) = (Guid.Parse(team.Split('/')[^1]), Guid.Parse(address.Split('/')[^1]));
        var sets = _app.Services.GetRequiredService<QuestionSets>();
        var section = new SetSection("Core", 1, 30, IsShuffled: false, [new FixedPart(question)]);
        await sets.Save(Id, id, set, "Senior", new SetDefinition([section], []), Cancel);
        Assert.Equal(1, (await sets.Publish(Id, id, set, Cancel))!.Version);
        return address;
    }

    /// <summary>Creates an assessment from a set's first version, and returns the URL of its invite page.</summary>
    public async Task<string> Assesses(string team, string set)
    {
        using var created = await Sends(
            $"{team}/assessments/new?set={set.Split('/')[^1]}&version=1",
            "invite",
            ("title", "Senior engineer"),
            ("minutes", "30"),
            ("later", "on"));
        return created.Target()!;
    }

    /// <summary>The page that lists the invitations, given the page that sends them.</summary>
    public static string GetListUrl(string inviteUrl) => inviteUrl[..inviteUrl.LastIndexOf('/')];

    /// <summary>Opens the list of invitations, given the page that sends them.</summary>
    public async Task<IDocument> OpenList(string inviteUrl, string query = "") =>
        await Browser.Page(GetListUrl(inviteUrl) + query);

    /// <summary>Returns the ID of the last candidate in a ranking.</summary>
    public static string FindCandidate(IDocument list) =>
        list.QuerySelectorAll(".round[id]")[^1].Id!["round-".Length..];

    /// <summary>Submits the named form on a page.</summary>
    public async Task<HttpResponseMessage> Sends(
        string address, string form, params (string Name, string Value)[] fields)
    {
        var name = (await Browser.Page(address)).QuerySelector($"main input[name=_handler][value='{form}']");
        Assert.NotNull(name);
        var hidden = name.Closest("form")!.QuerySelectorAll("input[type=hidden]")
            .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value")!));
        return await Browser.Post(address, [.. hidden, .. fields]);
    }
}
