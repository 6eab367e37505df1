using AngleSharp.Dom;
using Bunit;
using Bunit.Rendering;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Kinds.Open;
using Interview.Web.Hiring.People.Table;
using Interview.Web.Shared.Mud;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>A person has taken two tests, and was interviewed by two members after the second.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class StageDecisionPageTests(TeamApp app) : IAsyncLifetime
{
    private const string Choice = "replication/overlap";
    private const string Labels = ".round-decision strong";

    private HiringTeam _team = null!;
    private Guid _otherTest;
    private Guid _set;
    private Guid _interview;
    private string _page = "";
    private string _key = "";
    private BunitJSModuleInterop? _script;

    private Guid MainTest => Guid.Parse(_page.Split('/')[^2]);

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    private string Home => $"/teams/{_team.Id}";

    public async ValueTask InitializeAsync()
    {
        _team = await HiringTeam.Create(app);
        var colleague = (await _team.Joins(TeamRole.Viewer)).User;
        _otherTest = await _team.Answers(await _team.Invites(await _team.Assesses(Choice), "Ines", "i@example.org"));
        var test = await _team.Assesses(TeamApp.Written);
        _key = await _team.Invites(test, "Ines", "i@example.org");
        var candidate = await _team.Answers(_key, OpenQuestion.Submission("", "They overlap."));
        _page = $"{test}/candidates/{candidate}/report";
        _set = await _team.Publishes(Choice, TeamApp.Written);
        _interview = (await app.Services.GetRequiredService<LiveInterviews>()
            .Start(_team.Owner, _team.Id, _set, new([_team.Owner, colleague]) { Candidate = candidate }, Cancel))
            .Succeeded();
        await Score(_team.Owner, new([new(null), new([0])], Recommendation.StrongNo, "Couldn't explain a stale read."));
        await Score(colleague, new([new([0]), new([0, 2], "Needed a hint.")], Recommendation.Yes, "Curious."));
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Each_stage_has_its_own_decision()
    {
        await Decide(MainTest, Decision.Advance);
        Assert.Equal(["To decide", "Advance", "To decide"], Texts(await _team.Browser.Page(_page), Labels));

        await Decide(_interview, Decision.Decline);
        await Decide(_otherTest, Decision.Decline);

        var asViewer = await (await _team.Gets(TeamRole.Viewer)).Page(_page);
        Assert.Equal(["Decline", "Advance", "Decline"], Texts(asViewer, Labels));
        Assert.Empty(asViewer.QuerySelectorAll(".round-decision a"));
    }

    [Fact]
    public async Task The_dialog_declines_and_copies_in_one_step_and_the_table_says_copied()
    {
        await using var table = OpenTable();
        await table.OpenDialog("Decline Ines: Senior");
        await table.Change("[name=message]", "Not this time.");

        await table.Expect(".decision-dialog [data-draft]", "It also appears on their test page.");
        await table.Press("Decline and copy");
        await table.Expect(".decision-dialog .callout", "Enter a reason");
        await table.Change("[name=reason]", "Vague");
        await table.CloseDialog("Decline and copy");

        await table.Expect(".round-cell:not(.test-cell) .round-status", "Message copied");
        Assert.Equal("Hi Ines,\n\nNot this time.\n", Assert.Single(_script!.Invocations["copy"]).Arguments[0]);
        Assert.Contains("Not this time.", Texts(await app.CreateClient().Page($"/assess/{_key}"), ".typed"));
    }

    [Theory]
    [InlineData(true, "Message copied")]
    [InlineData(false, "Not told")]
    public async Task A_message_that_is_opened_in_a_mail_app_counts_as_copied_only_if_it_was(bool canCopy, string label)
    {
        await Decide(_interview, Decision.Decline);
        await using var table = OpenTable(canCopy);
        await table.OpenDialog("Tell Ines");

        await table.Press("Open in my mail");

        Assert.Single(_script!.Invocations["openMail"]);
        Assert.StartsWith(
            "Hi Ines,", (string)Assert.Single(_script.Invocations["copy"]).Arguments[0]!, StringComparison.Ordinal);
        Assert.Equal([label], Texts(await _team.Browser.Page(_page), ".told"));
    }

    [Fact]
    public async Task A_copied_message_reads_posted_on_their_page_until_the_decision_changes()
    {
        await Decide(_interview, Decision.Decline);
        await using var table = OpenTable();
        await table.OpenDialog("Tell Ines");
        await table.CloseDialog("Copy message");
        var posted = await app.CreateClient().Page($"/assess/{_key}");

        await Decide(_interview, Decision.Advance);

        Assert.Empty(Texts(await app.CreateClient().Page($"/assess/{_key}"), ".typed"));
        Assert.StartsWith("Posted on", posted.Read(".typed + .aside"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Withdraw", "Withdraw")]
    [InlineData("New link", "Replace link")]
    public async Task An_invitations_link_is_turned_off_only_after_a_question(string item, string confirmation)
    {
        await _team.Invites(await _team.Assesses(Choice), "Omar", "o@example.org");
        await using var table = OpenTable();
        await table.Press("More for Omar");
        await table.OpenDialog(item);
        await table.Expect(".mud-dialog", "link stops working");
        await table.CloseDialog("Cancel");
        Assert.Empty(_script!.Invocations["post"]);

        await table.Press("More for Omar");
        await table.OpenDialog(item);
        await table.CloseDialog(confirmation);

        await table.Page.WaitForAssertionAsync(() => Assert.Single(_script.Invocations["post"]));
    }

    [Fact]
    public async Task A_message_that_the_browser_did_not_copy_is_still_to_be_told_until_it_is_dismissed()
    {
        await Decide(_interview, Decision.Decline);
        await using var table = OpenTable(canCopy: false);
        await table.OpenDialog("Tell Ines");

        await table.Press("Copy message");
        await table.Expect(".decision-dialog .callout", "didn't allow copying");
        await table.Expect(".decided-rounds", "Declined · Not told");
        await table.CloseDialog("Dismiss");

        await table.Expect(".round-cell:not(.test-cell) .round-status", "Not sent from here");
    }

    [Fact]
    public async Task The_dialog_refuses_a_decision_over_a_colleagues_newer_one()
    {
        await using var table = OpenTable();
        await table.OpenDialog("Advance Ines: Senior");
        await table.Change("[name=reason]", "Curious");
        await Decide(_interview, Decision.Decline);

        await table.Press("Advance only");

        await table.Expect(".decision-dialog .callout", "Ines has a newer decision");
        await table.Expect(".decided-rounds", "Declined");
    }

    [Fact]
    public async Task Scorecards_line_up_by_question()
    {
        var rows = (await _team.Browser.Page(_page)).QuerySelectorAll(".scorecards tbody tr:not(.criterion)");

        Assert.Equal(
            ["Strong no | Yes", "Not scored | 1 of 1", "0.33 of 1 | 0.67 of 1"],
            rows.Select(row => string.Join(" | ", Texts(row, "td > :first-child"))));
    }

    [Fact]
    public async Task The_home_page_asks_to_decide_and_then_to_tell_only_the_latest_decision()
    {
        var interviews = $"{Home}/sets/{_set}/interviews";
        Assert.Equal(["Decide on 1 interview"], Texts(await _team.Browser.Page(Home), $"a[href^='{interviews}?']"));

        await Decide(MainTest, Decision.Advance);
        await Decide(_interview, Decision.Decline);

        var link = Assert.Single((await _team.Browser.Page(Home)).QuerySelectorAll("a[href$='show=untold']"));
        Assert.Equal("Tell 1 candidate", link.TextContent.Trim());
        Assert.Equal($"{Home}/candidates?show=untold", link.GetAttribute("href"));
    }

    private static List<string> Texts(IParentNode parent, string selector) =>
        [.. parent.QuerySelectorAll(selector).Select(element => element.TextContent.Trim())];

    private LivePage<ContainerFragment> OpenTable(bool canCopy = true) => new(app, context =>
    {
        _script = context.JSInterop.SetupModule(invocation => invocation.Identifier == "import");
        _script.Mode = JSRuntimeMode.Loose;
        _script.Setup<bool>("copy", _ => true).SetResult(canCopy);
        return context.Render(builder =>
        {
            builder.OpenComponent<MudProviders>(0);
            builder.CloseComponent();
            builder.OpenComponent<CandidateGrid>(1);
            builder.AddComponentParameter(2, nameof(CandidateGrid.TeamId), _team.Id);
            builder.AddComponentParameter(3, nameof(CandidateGrid.User), _team.Owner);
            builder.AddComponentParameter(4, nameof(CandidateGrid.Query), new CandidateQuery());
            builder.CloseComponent();
        });
    });

    private async Task Score(Guid member, Scorecard card) =>
        (await app.Services.GetRequiredService<Scorecards>().Submit(
            member, _team.Id, _interview, card, Cancel)).Succeeded();

    private async Task Decide(Guid round, Decision decision) =>
        Assert.Null(await app.Decide(_team.Owner, _team.Id, round, decision, "See the second answer."));
}
