using AngleSharp.Html.Dom;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Integrations;
using Interview.Web.Tests.Hiring.Reports;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Shared;

/// <summary>A button whose effect can't be taken back opens a question, and submits nothing itself.</summary>
public sealed class AskingFirstTests(App app, TeamApp teamApp) : IClassFixture<App>, IClassFixture<TeamApp>
{
    [Fact]
    public async Task Finish_in_a_friends_room_says_that_it_ends_the_mock_for_both()
    {
        var interviewer = app.CreateClient();
        var room = await app.CreateClient().StartWith(interviewer);

        var question = ReadQuestion(await interviewer.Page(room), "Finish");

        Assert.Contains("for both of you", question, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("distributed-systems-30", "Take it timed")]
    [InlineData("distributed-systems-30", "Start over")]
    [InlineData("exam", "Start over")]
    public async Task Starting_a_quiz_again_asks_before_it_ends_the_attempt_in_progress(string quiz, string button)
    {
        var browser = app.CreateClient();
        await browser.StartQuiz(quiz);

        var question = ReadQuestion(await browser.Page($"/quiz/{quiz}"), button);

        Assert.Contains("You've answered 0 of 30 questions", question, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Replace the public link")]
    [InlineData("Close the public link")]
    public async Task Turning_off_a_public_link_asks_first(string button)
    {
        var team = await HiringTeam.Create(teamApp);
        var page = $"{await team.Assesses("replication/overlap")}/invite";
        using var created = await team.Browser.Submit(page, ".public-link form", ("most", "5"));

        var question = ReadQuestion(await team.Browser.Page(page), button);

        Assert.Contains("stops working", question, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Revoking_a_shared_ranking_and_removing_a_member_ask_first()
    {
        var team = await HiringTeam.Create(teamApp);
        var test = await team.Assesses("replication/overlap");
        await team.AddAttempt(test, "Ann");
        await team.Shares(test);
        await team.Joins(TeamRole.Reviewer);

        var ranking = await team.Browser.Page(test);
        var members = await team.Browser.Page($"/teams/{team.Id}/members");

        Assert.Contains("stops working", ReadQuestion(ranking, "Revoke"), StringComparison.Ordinal);
        Assert.Contains("new invitation", ReadQuestion(members, "Remove"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Connect_in_an_older_tab_keeps_the_key_that_a_tracking_system_has()
    {
        var team = await HiringTeam.Create(teamApp);
        var page = $"/teams/{team.Id}/integrations";
        var connections = teamApp.Services.GetRequiredService<TrackerConnections>();
        using var first = await team.Browser.SubmitEarlierForm(page, "greenhouse");
        var connected = await connections.ListForTeam(team.Owner, team.Id, TestContext.Current.CancellationToken);

        using var second = await team.Browser.SubmitEarlierForm(page, "greenhouse");

        var shown = await second.Page();
        Assert.Null(shown.QuerySelector("#tracker-key"));
        Assert.Equal(
            [Assert.Single(connected!)],
            await connections.ListForTeam(team.Owner, team.Id, TestContext.Current.CancellationToken));
        Assert.Contains(
            "stops working", ReadQuestion(shown, "Replace the key for Greenhouse"), StringComparison.Ordinal);
    }

    private static string ReadQuestion(IHtmlDocument page, string label)
    {
        var button = Assert.Single(page.QuerySelectorAll("main button"), button => button.TextContent.Trim() == label);
        Assert.Equal("button", button.GetAttribute("type"));
        var dialog = page.GetElementById(button.GetAttribute("popovertarget")!)!;
        Assert.NotNull(Assert.IsAssignableFrom<IHtmlButtonElement>(dialog.QuerySelector("[type=submit]")).Form);
        return dialog.Read("p");
    }
}
