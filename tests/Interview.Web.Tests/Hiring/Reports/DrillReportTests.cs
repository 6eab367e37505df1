using AngleSharp.Html.Dom;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Tests;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>Tests simulator-graded and variable questions in a candidate's report.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class DrillReportTests(TeamApp app)
{
    [Fact]
    public async Task A_drill_is_marked_by_the_simulator_and_its_run_can_be_played_again()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(TeamApp.Schedule, TeamApp.Fix);

        var report = await team.Browser.Page(
            await team.AddAttempt(assessment, "Some Name", DrillSamples.LostUpdate(0, 1, 0, 0), "0"));

        Assert.Equal(["right", "wrong"], report.QuerySelectorAll(".review-item").Select(
            item => item.GetAttribute("data-state")));
        var (run, fixedRun) = (Link(report, ".answers a"), Link(report, "a.try[href*='renewal=on']"));
        Assert.StartsWith("/scenarios/lost-update?run=", run, StringComparison.Ordinal);
        Assert.EndsWith("&run=yes", fixedRun, StringComparison.Ordinal);
        Assert.NotNull((await team.Browser.Page(run)).QuerySelector(".race-board[data-failed]"));
        Assert.NotNull((await team.Browser.Page(fixedRun)).QuerySelector("[name=renewal][value=on][checked]"));
    }

    [Fact]
    public async Task Candidates_get_other_numbers_that_are_as_long_and_the_report_shows_their_own_key()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(TeamApp.Varied);

        var first = Variant(await team.Browser.Page(await team.AddAttempt(assessment, "Some Name", "0")));
        var second = Variant(await team.Browser.Page(await team.AddAttempt(assessment, "Another Name", "0")));

        Assert.NotEqual(first, second);
        (string, string)[] asHard =
        [
            ("Of 5 replicas 2 are down. How many are a majority?", "3"),
            ("Of 7 replicas 2 are down. How many are a majority?", "4"),
            ("Of 9 replicas 2 are down. How many are a majority?", "5"),
        ];
        Assert.Contains(first, asHard);
        Assert.Contains(second, asHard);
    }

    [Fact]
    public async Task A_drill_that_the_team_wrote_is_marked_and_replayed_in_the_same_way()
    {
        var team = await HiringTeam.Create(app);
        var drill = await team.Writes(DrillSamples.File(DrillSamples.Schedule));

        var report = await team.Browser.Page(await team.AddAttempt(
            await team.Assesses(drill), "Some Name", DrillSamples.LostUpdate(0, 1, 0, 0)));

        Assert.Equal("right", report.QuerySelector(".review-item")!.GetAttribute("data-state"));
        Assert.StartsWith("/scenarios/lost-update?run=", Link(report, ".answers a"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_candidate_gets_other_numbers_in_a_question_that_the_team_wrote()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(await team.Writes(TeamApp.Majority));

        var first = Variant(await team.Browser.Page(await team.AddAttempt(assessment, "Some Name", "0")));
        var second = Variant(await team.Browser.Page(await team.AddAttempt(assessment, "Another Name", "0")));

        Assert.NotEqual(first, second);
        Assert.All([first, second], item => Assert.Matches("^Of [579] replicas 2 are down", item.Prompt));
    }

    [Fact]
    public async Task A_bank_question_that_varies_counts_as_public()
    {
        var member = await Member.Register(app);
        var team = Guid.Parse((await member.CreatesTeam()).Split('/')[^1]);
        var sets = app.Services.GetRequiredService<QuestionSets>();
        var cancel = TestContext.Current.CancellationToken;
        var set = (await sets.Create(member.Id, team, "Senior", cancel)).Succeeded();

        Assert.Equal((1, 1), await Check(new DrawnPart(1, "replication", 1, 5)));
        Assert.Equal((2, 2), await Check(new FixedPart(TeamApp.Varied), new FixedPart(TeamApp.Fix)));

        async Task<(int Questions, int Public)> Check(params SetPart[] parts)
        {
            var draft = new SetDefinition([new SetSection("Core", 1, 30, IsShuffled: false, [.. parts])], []);
            (await sets.Save(member.Id, team, set, "Senior", draft, cancel)).Succeeded();
            var check = (await sets.Check(member.Id, team, set, cancel))!;
            Assert.Empty(check.Faults);
            return (check.Questions, check.PublicQuestions);
        }
    }

    private static string Link(IHtmlDocument page, string selector) =>
        page.QuerySelector(selector)!.GetAttribute("href")!;

    private static (string Prompt, string Key) Variant(IHtmlDocument report) => (
        report.QuerySelector(".review-item .prompt")!.TextContent.Trim(),
        report.QuerySelector(".review-item .answers div:last-child dd")!.TextContent.Trim());
}
