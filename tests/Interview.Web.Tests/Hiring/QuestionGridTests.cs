using System.Text;
using Bunit;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Members;
using Interview.Questions.Kinds.Open;
using Interview.Web.Accounts.Access;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Library.Questions.Own;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Library.Questions;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor.Services;

namespace Interview.Web.Tests.Hiring;

public sealed class QuestionGridTests(SmallApp app) : IClassFixture<SmallApp>, IAsyncLifetime
{
    private const string Header = "Question,A,B,Answer\n";
    private const string Lease = "Which of these locks expires?,A mutex,A lease,";
    private const string Sibling = "Which of these locks renews?,A mutex,A lease,B";
    private const string Sheet = $"{Header}{Lease}B\nHow many nodes?,,,3";

    private readonly List<BunitContext> _tabs = [];
    private Member _member = null!;
    private Guid _team;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _member = await Member.Register(app);
        _team = Guid.Parse((await _member.CreatesTeam()).Split('/')[^1]);
        await Save(await Upload(Sheet));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var tab in _tabs)
        {
            await tab.DisposeAsync();
        }
    }

    [Theory]
    [InlineData($"{Lease}B\nWhy?,,,Because", "Unchanged New")]
    [InlineData($"{Lease}A", "Changed")]
    [InlineData($"{Lease}A\n{Lease}B", "New Unchanged")]
    [InlineData("Which of those locks expires?,A mutex,A lease,B", "New")]
    [InlineData("Which of these locks blocks?,A mutex,A lease,A", "New")]
    [InlineData("Which of these locks expires?,Redlock,flock,A", "New")]
    [InlineData("How many zones?,,,3", "New")]
    public async Task A_row_updates_only_the_same_question(string rows, string statuses) => Assert.Equal(
        statuses, string.Join(' ', FindPreview(await Upload(Header + rows)).Rows.Select(row => row.Status)));

    [Fact]
    public async Task A_similar_question_is_added_by_default()
    {
        await Save(await Upload($"{Header}{Sibling}"));

        Assert.Equal(
            ["Which of these locks expires?", "How many nodes?", "Which of these locks renews?"],
            await ListPrompts());
    }

    [Fact]
    public async Task A_similar_question_is_replaced_on_request()
    {
        var url = await Upload($"{Header}{Sibling}");
        var review = OpenReview(url);

        await review.FindAll("button").Single(button => button.TextContent.Trim() == "Replace that question instead")
            .ClickAsync(new());
        await Save(url);

        Assert.Equal(["Which of these locks renews?", "How many nodes?"], await ListPrompts());
    }

    [Fact]
    public async Task A_file_with_the_id_of_a_question_updates_it_whatever_its_prompt()
    {
        var source = (await ListItems())[0].Question.Source
            .Replace("Which of these locks expires?", "What ends by itself?", StringComparison.Ordinal);

        await Save(await Upload(source, "edited.md"));

        Assert.Equal(["What ends by itself?", "How many nodes?"], await ListPrompts());
    }

    [Fact]
    public async Task Importing_again_updates_in_place_and_keeps_grid_edits()
    {
        var list = OpenList();
        await Change(list, "Kind: How", "numeric");
        await Change(list, "Points: Which", "2.5");
        await Change(list, "Topic: Which", "CI/CD: locks");
        var before = await ListItems();

        var url = await Upload($"{Header}{Lease}A\nHow many nodes?,,,3");
        var lead = (await _member.Browser.Page(url)).QuerySelector(".lead")!.TextContent;
        await Save(url);

        Assert.Contains("1 unchanged, 1 changed, 0 new.", lead, StringComparison.Ordinal);
        var after = (await ListItems()).Select(item => item.Question).ToList();
        Assert.Equal(before.Select(item => item.Question.Id), after.Select(question => question.Id));
        Assert.Equal(
            ("A mutex", 2.5, "CI/CD: locks", "numeric"),
            (after[0].RightAnswer.Plain, after[0].Points, after[0].TeamTopic, after[1].Kind));
    }

    [Fact]
    public async Task A_file_without_a_rubric_keeps_the_existing_one()
    {
        await Save(await Upload("Question,Answer,Rubric\nWhy retry?,Old,\"Timeouts\nCrashes\""));

        await Save(await Upload("Question,Answer\nWhy retry?,New"));

        var question = Assert.IsType<OpenQuestion>(
            Assert.Single(await ListItems(), item => item.Question.Title == "Why retry?").Question);
        Assert.Equal(("New", 2), (question.ModelAnswer.Plain, question.Rubric.Length));
    }

    [Fact]
    public async Task Deselected_rows_stay_out_and_an_undo_retires_only_new_questions()
    {
        var url = await Upload($"{Sheet}\nWhy?,,,Because\nHeading,,,Text");
        FindPreview(url).Rows[^1].IsSelected = false;
        await Save(url);

        using var undone = await _member.Sends(url, "save", ("next", "retire"));

        Assert.Equal(
            [ItemState.Published, ItemState.Published, ItemState.Retired],
            (await ListItems()).Select(item => item.State));
    }

    [Fact]
    public async Task An_outdated_list_or_preview_overwrites_nothing()
    {
        var outdated = OpenList();
        var url = await Upload($"{Header}{Lease}A");
        await Change(OpenList(), "Points: Which", "4");

        await Change(outdated, "Points: Which", "5");
        await Save(url);

        Assert.Contains("Nothing was saved.", outdated.Markup, StringComparison.Ordinal);
        Assert.Equal("A lease", (await ListItems())[0].Question.RightAnswer.Plain);
        await Save(url);
        var question = (await ListItems())[0].Question;
        Assert.Equal(("A mutex", 4), (question.RightAnswer.Plain, question.Points));
    }

    [Fact]
    public async Task An_edit_needs_approval_again()
    {
        await app.Services.GetRequiredService<Organizations>().RequireApproval(_member.Id, _team, true, Cancel);

        await Change(OpenList(), "Points: Which", "4");

        var item = (await ListItems())[0];
        Assert.Equal(ItemState.Draft, item.State);
        Assert.Equal(
            TeamOutcome.ApprovalRequired,
            await app.Services.GetRequiredService<ItemBatches>().Publish(_member.Id, _team, [item.Question], Cancel));
    }

    private static Task Change(IRenderedComponent<ItemList> list, string label, string value) => list
        .FindAll("input, select")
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

    private IRenderedComponent<ImportReview> OpenReview(string url) => OpenTab().Render<ImportReview>(
        parameters => parameters
            .Add(review => review.Owner, _member.Id)
            .Add(review => review.PreviewId, Guid.Parse(url.Split('/')[^1]))
            .Add(review => review.Url, url));

    private IRenderedComponent<ItemList> OpenList()
    {
        var rendered = OpenTab().Render<ItemList>(
            parameters => parameters.Add(list => list.TeamId, _team).Add(list => list.User, _member.Id));
        rendered.WaitForElement("tbody input");
        return rendered;
    }

    private async Task<string> Upload(string sheet, string fileName = "backend.csv")
    {
        using var upload =
            await _member.Browser.Upload(fileName, Encoding.UTF8.GetBytes(sheet), $"/teams/{_team}/import");
        return upload.Target()!;
    }

    private async Task Save(string url) => (await _member.Browser.Submit(url, "#save-import")).Dispose();

    private ImportPreview FindPreview(string url) =>
        app.Services.GetRequiredService<OwnQuestionImporter>().FindPreview(_member.Id, Guid.Parse(url.Split('/')[^1]))!;

    private async Task<IEnumerable<string>> ListPrompts() =>
        (await ListItems()).Select(item => item.Question.Prompt.Plain);

    private async Task<IReadOnlyList<TeamItem>> ListItems() =>
        (await app.Services.GetRequiredService<TeamItems>().ListForTeam(_member.Id, _team, Cancel))!;
}
