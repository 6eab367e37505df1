using Bunit;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Web.Accounts.Access;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor.Services;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class QuestionGridTests(SmallApp app) : IAsyncLifetime
{
    private const string Header = "Question,A,B,Answer\n";
    private const string Lease = "Which of these locks expires?,A mutex,A lease,";
    private const string Sheet = $"{Header}{Lease}B\nHow many nodes?,,,3";

    private readonly List<BunitContext> _tabs = [];
    private Member _member = null!;
    private Guid _team;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _member = await Member.Register(app);
        _team = Guid.Parse((await _member.CreatesTeam()).Split('/')[^1]);
        await using var tab = new ImportTab(app.Services, _member.Id, _team);
        await tab.Import(Sheet);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var tab in _tabs)
        {
            await tab.DisposeAsync();
        }
    }

    [Fact]
    public async Task A_selection_survives_a_search()
    {
        var list = OpenList();
        await list.Find("tbody [type=checkbox]").ChangeAsync(new ChangeEventArgs { Value = true });
        await list.Find("[type=search]").InputAsync(new ChangeEventArgs { Value = "nodes" });
        await list.Find("thead [type=checkbox]").ChangeAsync(new ChangeEventArgs { Value = true });
        Assert.Contains("2 of 2 selected, including 1 that the search hides", list.Markup, StringComparison.Ordinal);

        await Change(list, "Points for the selection", "4");
        await Click(list, "Apply");
        var changed = (await ListItems()).Select(teamQuestion => teamQuestion.Question.Points).ToList();
        await Click(list, "Undo");

        Assert.Equal([4, 4], changed);
        Assert.Equal([null, null], (await ListItems()).Select(teamQuestion => teamQuestion.Question.Points));
    }

    [Fact]
    public async Task An_outdated_list_overwrites_nothing()
    {
        var outdated = OpenList();
        await Change(OpenList(), "Points: Which", "4");

        await Change(outdated, "Points: Which", "5");

        Assert.Contains("Nothing was saved.", outdated.Markup, StringComparison.Ordinal);
        Assert.Equal(4, (await ListItems())[0].Question.Points);
    }

    [Fact]
    public async Task An_edit_needs_approval_again()
    {
        await app.Services.GetRequiredService<TeamStore>().RequireApproval(_member.Id, _team, true, Cancel);

        await Change(OpenList(), "Points: Which", "4");

        var teamQuestion = (await ListItems())[0];
        Assert.Equal(TeamQuestionState.Draft, teamQuestion.State);
        Assert.IsType<TeamRefusal.ApprovalRequired>(
            (await app.Services.GetRequiredService<TeamQuestionBatches>()
                .Publish(_member.Id, _team, [teamQuestion.Question], Cancel)).Refusal);
    }

    private static Task Click<T>(IRenderedComponent<T> component, string text)
        where T : IComponent =>
        component.FindAll("button").First(button => button.TextContent.Trim() == text).ClickAsync(new());

    private static Task Change(IRenderedComponent<TeamQuestionList> list, string label, string value) => list
        .FindAll("[type=text], select")
        .Single(field => (field.GetAttribute("aria-label") ?? field.PreviousElementSibling!.TextContent)
            .StartsWith(label, StringComparison.Ordinal))
        .ChangeAsync(new ChangeEventArgs { Value = value });

    private BunitContext OpenTab()
    {
        var context = new BunitContext();
        _tabs.Add(context);
        context.Services.AddMudServices().AddScoped<CircuitTeamAccess>();
        context.Services.AddFallbackServiceProvider(app.Services);
        context.JSInterop.Mode = JSRuntimeMode.Loose;
        context.SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        return context;
    }

    private IRenderedComponent<TeamQuestionList> OpenList()
    {
        var rendered = OpenTab().Render<TeamQuestionList>(
            parameters => parameters.Add(list => list.TeamId, _team).Add(list => list.User, _member.Id));
        rendered.WaitForElement("tbody input");
        return rendered;
    }

    private async Task<IReadOnlyList<TeamQuestion>> ListItems() =>
        (await app.Services.GetRequiredService<TeamQuestionStore>().ListForTeam(_member.Id, _team, Cancel))!;
}
