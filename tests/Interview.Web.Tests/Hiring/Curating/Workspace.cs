using Bunit;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Tests.Shortcuts;
using Interview.Web.Hiring.Sets.Workspace;
using Interview.Web.Shared.Scheduling;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Curating;

/// <summary>One member's open page of a set, on the app's real services.</summary>
internal sealed class Workspace : LivePage<SetWorkspace>
{
    private readonly App _app;

    private Workspace(App app, Member member, Guid team, Guid set)
        : base(app, context => context.Render<SetWorkspace>(parameters => parameters
            .Add(page => page.TeamId, team).Add(page => page.SetId, set).Add(page => page.User, member.Id)))
    {
        _app = app;
        Member = member;
        Team = team;
        Set = set;
        Page.WaitForElement(".empty-set, .pane-body");

        // The page's script reports that the browser keeps no unsaved edit.
        Page.Find("unsaved-edits").Change("");
    }

    public Member Member { get; }

    public Guid Team { get; }

    public Guid Set { get; }

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    /// <summary>Opens a new team's set. A question is an ID of the bank, or the Markdown of the team's own.</summary>
    public static async Task<Workspace> Open(App app, params string[] questions)
    {
        var member = await Member.Register(app);
        var teamUrl = await member.CreatesTeam();
        var team = Guid.Parse(teamUrl.Split('/')[^1]);
        var parts = new List<SetPart>();
        foreach (var question in questions)
        {
            var isMarkdown = question.Contains('\n', StringComparison.Ordinal);
            parts.Add(new FixedPart(isMarkdown ? (await member.Writes(teamUrl, question)).Question!.Id : question));
        }

        var draft = new SetDefinition([new SetSection("Core", 1, 30, IsShuffled: false, [.. parts])], []);
        var set = await app.Services.GetRequiredService<SetImports>()
            .Save(member.Id, team, new SetDraft("Senior", draft), Cancel);
        return new Workspace(app, member, team, set.Succeeded());
    }

    public Workspace OpenAgain(Member? member = null) => new(_app, member ?? Member, Team, Set);

    public async Task<SetDefinition> LoadSet() =>
        (await _app.Services.GetRequiredService<QuestionSets>().Find(Member.Id, Team, Set, Cancel))!.Draft;

    public async Task<TeamQuestion> LoadOnlyItem()
    {
        var questionStore = _app.Services.GetRequiredService<TeamQuestionStore>();
        var teamQuestion = Assert.Single((await questionStore.ListForTeam(Member.Id, Team, Cancel))!);
        return (await questionStore.Find(Member.Id, Team, teamQuestion.Question.Id, Cancel))!;
    }

    /// <summary>Until the result is disposed, the member's edits of a question wait to be checked and saved.</summary>
    public async Task<IDisposable> HoldSaves()
    {
        var scheduler = _app.Services.GetRequiredService<ComputationScheduler>();
        var requester = new Requester($"{Member.Id}");

        // A member has one slot in each lane. The second job starts once the first has moved to the slow lane.
        var slow = await scheduler.AcquireSlot(requester, Cancel);
        return new HeldSlots(slow, await scheduler.AcquireSlot(requester, Cancel));
    }

    /// <summary>Changes a field, and then tells its region, as the page's script does.</summary>
    public async Task Fill(string label, object value, string region = ".question-pane")
    {
        await Change($"{region} :is([aria-label='{label}'], [name='{label}'])", value);
        await Change(region, "");
    }

    /// <summary>Chooses Undo in the notice that has the text.</summary>
    public Task Undo(string text) => Page.InvokeAsync(() => Page.FindAll(".mud-snackbar")
        .Single(notice => notice.TextContent.Contains(text, StringComparison.Ordinal))
        .QuerySelector(".mud-snackbar-action-button")!
        .ClickAsync());

    private sealed class HeldSlots(Job slow, Job fast) : IDisposable
    {
        public void Dispose()
        {
            slow.Dispose();
            fast.Dispose();
        }
    }
}
