using System.Security.Claims;
using AngleSharp.Dom;
using Bunit;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Sets;
using Interview.Questions;
using Interview.Web.Accounts.Access;
using Interview.Web.Hiring.Sets;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Mud;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor.Services;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class SetEditorTests : BunitContext, IClassFixture<SmallApp>
{
    private const string Overlap = "What W+R>N guarantees";
    private const string Count = ".draw [type=number]";

    private readonly SmallApp _app;
    private Task _picking = Task.CompletedTask;

    public SetEditorTests(SmallApp app)
    {
        _app = app;
        Services.AddSingleton(app.Services.GetRequiredService<QuestionSets>())
            .AddSingleton(app.Services.GetRequiredService<TeamItems>())
            .AddSingleton(app.Services.GetRequiredService<QuestionBank>())
            .AddSingleton(app.Services.GetRequiredService<BankSearch>())
            .AddSingleton(app.Services.GetRequiredService<SetTrial>())
            .AddSingleton(app.Services.GetRequiredService<OutdatedKeys>())
            .AddSingleton(app.Services.GetRequiredService<Assessments>())
            .AddSingleton(app.Services.GetRequiredService<Organizations>())
            .AddSingleton(app.Services.GetRequiredService<ReservedQuestionPolicy>())
            .AddSingleton(TimeProvider.System)
            .AddScoped<CircuitTeamAccess>()
            .AddMudServices();
        JSInterop.Mode = JSRuntimeMode.Loose;
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
    }

    [Fact]
    public async Task The_picker_keeps_its_selection_across_searches_and_adds_it_to_the_set()
    {
        var editor = await Open();
        await OpenPicker(editor, "Add questions");

        await editor.InvokeAsync(() => editor.Find(".picker [type=search]").Input("guarantees"));
        await Select(editor, Overlap);
        await editor.InvokeAsync(() => editor.Find(".picker [type=search]").Input(""));
        await editor.InvokeAsync(() => editor.FindAll(".picker select")[2].Change("True or false"));
        await editor.InvokeAsync(() => editor.Find(".picker thead input").Change(true));
        Assert.Equal("about 4 of 30 minutes", editor.Find(".picker .time span").TextContent);
        await ClosePicker(editor, "Add 2 questions");

        editor.WaitForAssertion(() => Assert.Equal(
            "2 questions, 30 minutes. The answers to 2 of them are public on this site.", Total(editor)));
        Assert.Equal(["Public", "Public"], editor.FindAll(".section [data-visibility]").Select(tag => tag.TextContent));
        Assert.DoesNotContain("Keep apart", editor.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_picker_previews_a_question_and_adds_nothing_when_canceled()
    {
        var editor = await Open();
        await OpenPicker(editor, "Add questions");

        await editor.InvokeAsync(() => editor.Find($"tr:has([aria-label='Select: {Overlap}']) .title").Click());
        await Select(editor, Overlap);
        Assert.Equal(Overlap, editor.Find(".question-preview h3").TextContent);
        Assert.Single(editor.FindAll(".question-preview [data-right]"));
        await ClosePicker(editor, "Cancel");

        editor.WaitForAssertion(() => Assert.Empty(editor.FindAll(".picker")));
        Assert.StartsWith("0 questions", Total(editor), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_draw_that_finds_too_few_questions_says_so_beside_it_and_can_be_undone()
    {
        var editor = await Open();

        await Press(editor, "Add a random draw");
        editor.WaitForAssertion(() => Assert.StartsWith("3 questions", Total(editor), StringComparison.Ordinal));
        await editor.InvokeAsync(() => editor.Find(Count).Change(9));
        editor.WaitForElement("li [role=status]");
        Assert.Contains("left for this draw", editor.Find("li [role=status]").TextContent, StringComparison.Ordinal);

        await editor.InvokeAsync(() => editor.Find("li [aria-label^=Remove]").Click());
        editor.WaitForAssertion(() => Assert.StartsWith("0 questions", Total(editor), StringComparison.Ordinal));
        await Press(editor, "Undo");
        editor.WaitForAssertion(() => Assert.StartsWith("9 questions", Total(editor), StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_draw_says_how_many_questions_it_picks_from()
    {
        var editor = await Open();

        await Press(editor, "Add a random draw");
        editor.WaitForAssertion(() => Assert.Equal("from 4 questions, 4 with public answers", Pool(editor)));
        await editor.InvokeAsync(() => Kind(editor).ChangeAsync(new() { Value = "single-choice" }));
        editor.WaitForAssertion(() => Assert.Equal("from 1 question, 1 with a public answer", Pool(editor)));
    }

    [Fact]
    public async Task A_draw_takes_one_kind_and_two_questions_of_a_group_never_come_together()
    {
        var editor = await Open();
        await Press(editor, "Add a random draw");
        editor.WaitForElement(Count);
        await editor.InvokeAsync(() => editor.Find(Count).Change(2));
        editor.WaitForAssertion(() => Assert.StartsWith("2 questions", Total(editor), StringComparison.Ordinal));

        await editor.InvokeAsync(() => Kind(editor).Change("single-choice"));
        editor.WaitForElement("li [role=status]");
        await editor.InvokeAsync(() => Kind(editor).Change(""));
        editor.WaitForAssertion(() => Assert.Empty(editor.FindAll("li [role=status]")));

        await editor.InvokeAsync(() => editor.Find(".set-apart details").TriggerEvent("ontoggle", EventArgs.Empty));
        editor.WaitForAssertion(() => Assert.Contains("Add a group", editor.Markup, StringComparison.Ordinal));
        await OpenPicker(editor, "Add a group");
        await Select(editor, Overlap);
        await ClosePicker(editor, "Add 1 question");
        editor.WaitForElement("[aria-label='Remove from the group: What W+R>N guarantees']");
    }

    [Fact]
    public async Task Two_curators_keep_each_others_changes_and_are_asked_where_they_change_the_same()
    {
        ComponentFactories.AddStub<MudProviders>(); // each editor has its own circuit in the app
        var open = await Editors();
        var (one, other) = (open(), open());
        await Type(one, "minutes-0", 45);

        await Type(other, "section-0", "Basics");
        Assert.Equal("45", other.Find("[name=minutes-0]").GetAttribute("value"));
        Assert.Contains("Someone else is editing", other.Markup, StringComparison.Ordinal);

        await Type(one, "section-0", "Core");
        Assert.Equal("Basics", one.Find("[name=section-0]").GetAttribute("value"));
        await Press(one, "Use my change instead");
        one.WaitForAssertion(() => Assert.DoesNotContain("Use my change", one.Markup, StringComparison.Ordinal));
        Assert.Equal("Core", open().Find("[name=section-0]").GetAttribute("value"));
    }

    [Fact]
    public async Task A_set_leads_to_the_invitation_without_being_published_first()
    {
        var editor = await Open();
        await Press(editor, "Add a random draw");
        editor.WaitForElement(".primary:enabled");

        await Press(editor, "Invite candidates");

        var url = Services.GetRequiredService<NavigationManager>().Uri;
        Assert.EndsWith($"/start?set={editor.Instance.Set}", url, StringComparison.Ordinal);
    }

    private async Task OpenPicker(IRenderedComponent<SetEditor> editor, string button)
    {
        _picking = Press(editor, button);
        await editor.WaitForElementAsync(".picker tbody input");
    }

    /// <summary>Waits for the save, too, so that no query outlives the test's database.</summary>
    private Task ClosePicker(IRenderedComponent<SetEditor> editor, string button) =>
        Task.WhenAll(Press(editor, button), _picking);

    private static Task Select(IRenderedComponent<SetEditor> editor, string title) =>
        editor.InvokeAsync(() => editor.Find($"[aria-label='Select: {title}']").Change(true));

    private static Task Type(IRenderedComponent<SetEditor> editor, string field, object value) =>
        editor.InvokeAsync(() => editor.Find($"[name={field}]").ChangeAsync(new() { Value = $"{value}" }));

    private static IElement Kind(IRenderedComponent<SetEditor> editor) => editor.FindAll(".draw select")[^2];

    private static string Pool(IRenderedComponent<SetEditor> editor) => editor.Find(".pool").TextContent;

    private static string Total(IRenderedComponent<SetEditor> editor) => editor.Find(".set-total").TextContent;

    /// <summary>
    /// Finds and clicks a button in one dispatch, because a save can rerender the editor at any time.
    /// </summary>
    private static Task Press(IRenderedComponent<SetEditor> editor, string text) =>
        editor.InvokeAsync(
            () => editor.FindAll("button").Single(button => button.TextContent.Trim() == text).ClickAsync());

    private async Task<IRenderedComponent<SetEditor>> Open() => (await Editors())();

    /// <summary>Opens editors of one new set.</summary>
    private async Task<Func<IRenderedComponent<SetEditor>>> Editors()
    {
        var member = await Member.Register(_app);
        var team = Guid.Parse((await member.CreatesTeam()).Split('/')[^1]);
        var set = await Services.GetRequiredService<QuestionSets>()
            .Create(member.Id, team, "Senior", Xunit.TestContext.Current.CancellationToken);
        var user = new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.NameIdentifier, $"{member.Id}")]));
        return () =>
        {
            var editor = Render<SetEditor>(it => it
                .Add(editor => editor.TeamId, team)
                .Add(editor => editor.Set, set.Value)
                .AddCascadingValue(Task.FromResult(new AuthenticationState(user))));
            editor.WaitForElement(".set-total");
            return editor;
        };
    }
}
