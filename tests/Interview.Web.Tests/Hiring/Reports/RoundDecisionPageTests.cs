using AngleSharp.Dom;
using Interview.Data.Teams;
using Interview.Data.Teams.Interviews;
using Interview.Questions.Kinds.Open;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>A person has taken two tests, and was interviewed by two members after the second.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class RoundDecisionPageTests(TeamApp app) : IAsyncLifetime
{
    private const string Choice = "replication/overlap";
    private const string Labels = ".round-decision strong, .undecided > summary";

    private HiringTeam _team = null!;
    private Guid _otherTest;
    private Guid _set;
    private Guid _interview;
    private string _page = "";
    private string _key = "";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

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
            .Start(_team.Owner, _team.Id, _set, new([_team.Owner, colleague]) { Candidate = candidate }, Cancel)).Value;
        await Score(_team.Owner, new([new(null), new([0])], Recommendation.StrongNo, "Couldn't explain a stale read."));
        await Score(colleague, new([new([0]), new([0, 2], "Needed a hint.")], Recommendation.Yes, "Curious."));
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Each_round_has_its_own_decision_and_form()
    {
        await Decide("decide", "Advance");
        Assert.Equal(["To decide", "Advance", "To decide"], Texts(await _team.Browser.Page(_page), Labels));

        await Decide($"decide-{_interview}", "Decline");
        await Decide($"decide-{_otherTest}", "Decline");

        var asViewer = await (await _team.Gets(TeamRole.Viewer)).Page(_page);
        Assert.Equal(["Decline", "Advance", "Decline"], Texts(asViewer, Labels));
        Assert.Empty(asViewer.QuerySelectorAll(".round-decision form"));
    }

    [Fact]
    public async Task A_refused_reason_stays_in_its_own_form()
    {
        using var refused = await _team.Browser.Submit(
            _page, $"form:has([value=decide-{_interview}])", ("decision", "Decline"), ("reason", new('x', 2001)));

        Assert.Equal([2001, 0, 0], Texts(await refused.Page(), ".round-decision textarea").Select(text => text.Length));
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
    public async Task The_home_page_asks_to_decide_and_then_to_send()
    {
        var toDecide = $"a[href='{Home}/sets/{_set}/interviews?show=decide']";
        var sending = $"{Home}/sets/{_set}/decisions";
        Assert.Equal(["Decide on 1 interview"], Texts(await _team.Browser.Page(Home), toDecide));

        await Decide($"decide-{_interview}", "Decline");
        var links = Texts(await _team.Browser.Page(Home), $"{toDecide}, a[href='{sending}']");
        using var sent = await _team.Browser.Submit(
            sending, "form:has([value=send])", ("Decline", $"{_interview}"), ("DeclineMessage", "Not this time."));

        Assert.Equal(["Send 1 interview decision"], links);
        Assert.Equal($"{sending}?told=1", sent.Target());
        Assert.Contains("Not this time.", Texts(await app.CreateClient().Page($"/assess/{_key}"), ".typed"));
    }

    private static List<string> Texts(IParentNode parent, string selector) =>
        [.. parent.QuerySelectorAll(selector).Select(element => element.TextContent.Trim())];

    private async Task Score(Guid member, Scorecard card) => Assert.Equal(
        TeamOutcome.Succeeded,
        await app.Services.GetRequiredService<Scorecards>().Submit(member, _team.Id, _interview, card, Cancel));

    private async Task Decide(string form, string decision)
    {
        using var decided = await _team.Browser.Submit(
            _page, $"form:has([value={form}])", ("decision", decision), ("reason", "See the second answer."));
        Assert.Equal(_page, decided.Target());
    }
}
