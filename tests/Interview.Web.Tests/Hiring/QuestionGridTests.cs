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

[Collection(nameof(SharedSmallApps))]
public sealed class QuestionGridTests(SmallApp app) : IAsyncLifetime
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
    [InlineData("Which of those locks expires?,A mutex,A lease,B", "Similar")]
    [InlineData("Which of these locks blocks?,A mutex,A lease,A", "New")]
    [InlineData("Which of these locks expires?,Redlock,flock,A", "New")]
    [InlineData("How many zones?,,,3", "New")]
    [InlineData("How many more nodes?,,,5", "New")]
    [InlineData("How many more nodes?,,,3", "Similar")]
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

        await review.Find("[type=radio][value=Replace]").ChangeAsync(new ChangeEventArgs { Value = "Replace" });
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
    public async Task An_empty_cell_clears_its_part_of_the_question()
    {
        const string Columns = "Question,Answer,Topic,Points,Rubric,Follow-up,Red flags,Why\n";
        await Save(await Upload($"{Columns}Why retry?,Timeouts,Ops,3,Backoff,How often?,Never does,It heals"));

        await Save(await Upload($"{Columns}Why retry?,,,,,,,"));

        var question = (await ListItems())[^1].Question;
        Assert.Equal((null, null), (question.TeamTopic, question.Points));
        Assert.DoesNotMatch("Timeouts|Ops|Backoff|How often|Never does|It heals", question.Source);
    }

    [Fact]
    public async Task A_retired_question_stays_retired()
    {
        var first = (await ListItems())[0].Question;
        await app.Services.GetRequiredService<ItemBatches>().Retire(_member.Id, _team, [first], Cancel);

        var url = await Upload($"{Header}{Lease}A\nHow many nodes?,,,3");
        var statuses = FindPreview(url).Rows.Select(row => row.Status).ToList();
        await Save(url);

        Assert.Equal(["Retired", "Unchanged"], statuses);
        Assert.Equal([ItemState.Retired, ItemState.Published], (await ListItems()).Select(item => item.State));
    }

    [Theory]
    [InlineData("backend (1).csv", "Why?,,,Because", "Which of these locks expires?|How many nodes?")]
    [InlineData("renamed.csv", $"{Lease}B", "How many nodes?")]
    [InlineData("frontend.csv", "Why?,,,Because", "")]
    [InlineData("backend.csv", $"{Lease}\nHow many nodes?,,,3", "")]
    public async Task Rows_that_left_the_file_are_named(string fileName, string rows, string missing)
    {
        var page = await _member.Browser.Page(await Upload(Header + rows, fileName));

        var list = page.QuerySelectorAll(".fold")
            .Where(fold => fold.TextContent.Contains("No longer in the file", StringComparison.Ordinal));
        var titles = list.SelectMany(fold => fold.QuerySelectorAll("li")).Select(item => item.TextContent);
        Assert.Equal(missing, string.Join('|', titles));
    }

    [Fact]
    public async Task An_undo_restores_updated_questions_with_their_approval_and_removes_new_ones()
    {
        await app.Services.GetRequiredService<Organizations>().RequireApproval(_member.Id, _team, true, Cancel);
        var before = (await ListItems()).Select(item => (item.Question.Source, item.State)).ToList();
        var url = await Upload($"{Header}{Lease}A\nWhy?,,,Because\nHeading,,,Text");
        FindPreview(url).Rows[^1].IsSelected = false;
        await Save(url);
        var imported = (await ListItems()).Select(item => item.State).ToList();

        using var undone = await _member.Sends(url, "save", ("next", "undo"));

        Assert.Equal([ItemState.Draft, ItemState.Published, ItemState.Draft], imported);
        Assert.Equal(before, (await ListItems()).Select(item => (item.Question.Source, item.State)));
        Assert.Equal("Import undone", (await _member.Browser.Page(url)).QuerySelector("h1")!.TextContent);
    }

    [Fact]
    public async Task An_undo_retires_a_new_question_that_a_set_has()
    {
        var url = await Upload($"{Header}Why?,,,Because");
        await Save(url);
        using var set = await _member.Sends(url, "save", ("next", "edit"));

        using var undone = await _member.Sends(url, "save", ("next", "undo"));

        Assert.Equal(ItemState.Retired, Assert.Single((await ListItems()).Skip(2)).State);
    }

    [Fact]
    public async Task An_undo_is_refused_once_a_question_was_edited()
    {
        var url = await Upload($"{Header}{Lease}A\nWhy?,,,Because");
        await Save(url);
        await Change(OpenList(), "Points: Why", "4");

        using var refused = await _member.Sends(url, "save", ("next", "undo"));

        Assert.Contains("Nothing was undone", await refused.Text(), StringComparison.Ordinal);
        Assert.Equal(["A mutex", "3", "Because"], (await ListItems()).Select(item => item.Question.RightAnswer.Plain));
    }

    [Fact]
    public async Task Unused_text_becomes_a_question_in_its_place_or_joins_the_answer_above()
    {
        var url = await Upload("*Q: Why lock?*\n\n## More\n1. Describe anycast\n\n## Last\n*Q: Why shard?*\n"
            + "## Notes\nFor size.", "list.md");
        var review = OpenReview(url);

        await Click(review, "Make it a question");
        await Click(review, "Add to the answer above");
        await Click(review, "Undo");
        await Click(review, "Redo");
        await Save(url);

        Assert.Equal(
            [("Why lock?", ""), ("Describe anycast", ""), ("Why shard?", "For size.")],
            (await ListItems()).Skip(2).Select(item => (item.Question.Prompt.Plain, item.Question.RightAnswer.Plain)));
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
        var changed = (await ListItems()).Select(item => item.Question.Points).ToList();
        await Click(list, "Undo");

        Assert.Equal([4, 4], changed);
        Assert.Equal([null, null], (await ListItems()).Select(item => item.Question.Points));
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

    private static Task Click<T>(IRenderedComponent<T> component, string text)
        where T : IComponent =>
        component.FindAll("button").First(button => button.TextContent.Trim() == text).ClickAsync(new());

    private static Task Change(IRenderedComponent<ItemList> list, string label, string value) => list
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
