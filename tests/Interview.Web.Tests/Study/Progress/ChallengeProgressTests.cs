using System.Net;
using Interview.Questions;
using Interview.Questions.Stories;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Progress;

[Collection(nameof(SharedApp))]
public sealed class ChallengeProgressTests(App app)
{
    private const string Url = "/scenarios/quorum";
    private const string Form = "#challenge-progress";

    private readonly HttpClient _browser = app.CreateClient();

    private Challenge Challenge =>
        app.Services.GetRequiredService<QuestionBank>().Stories.Single(story => story.Slug == "quorum").Challenges[0];

    [Fact]
    public async Task A_solution_counts_once_marks_the_scenario_done_and_is_no_bookmark()
    {
        var target = await Submit($"{Challenge.Solution.Query}&seed=7");
        await Submit(Challenge.Solution.Query);
        await Submit("w=1&r=1");

        Assert.Equal($"{Url}?{Challenge.Solution.Query}", target);
        Assert.Equal(Challenge.Id, await ReadSolvedIds(_browser));
        Assert.Empty(await ReadSolvedIds(app.CreateClient()));
        var card = (await _browser.Page("/scenarios")).QuerySelector($"li:has(> a[href='{Url}'])")!;
        Assert.Equal("Solved", card.Read(".kept"));
        var row = Assert.Single((await _browser.Page("/progress")).QuerySelectorAll($".score-row[href='{Url}']"));
        Assert.Equal(($"Quorums: {Challenge.Goal}", "Solved"), (row.Read("small"), row.Read(".figure")));
        Assert.NotNull((await _browser.Page("/bookmarks")).QuerySelector("main a.primary[href='/questions']"));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task The_solution_of_every_challenge_is_saved()
    {
        foreach (var story in app.Services.GetRequiredService<QuestionBank>().Stories)
        {
            var url = $"/scenarios/{story.Slug}";
            foreach (var challenge in story.Challenges)
            {
                var settings = $"{challenge.Solution.Query}&selected={challenge.SolutionSelection}";
                using var response = await _browser.Submit(url, Form, ("settings", settings));
                Assert.Equal(HttpStatusCode.Redirect, response.StatusCode);
            }

            Assert.Equal(
                story.Challenges.Select(challenge => challenge.Id), (await ReadSolvedIds(_browser, url)).Split(' '));
        }
    }

    [Theory, InlineData(""), InlineData("w=1&r=1"), InlineData("n=%&=&w=\n")]
    public async Task Settings_that_solve_nothing_store_nothing(string settings)
    {
        var users = await app.Count("users");

        Assert.StartsWith($"{Url}?n=3&w=1", await Submit(settings), StringComparison.Ordinal);
        Assert.Equal(users, await app.Count("users"));
    }

    [Fact]
    public async Task A_post_from_another_site_is_rejected()
    {
        using var response = await _browser.PostFromAnotherSite(
            "/challenges/quorum", ("settings", Challenge.Solution.Query));

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
    }

    [Fact]
    public async Task A_guests_challenges_are_merged_exported_and_deleted()
    {
        var otherDevice = app.CreateClient();
        var email = await otherDevice.Register();
        var rows = await app.Count("kept_items");
        await Submit(Challenge.Solution.Query);

        using var signedIn = await _browser.SignIn(email);
        Assert.Equal(Challenge.Id, await ReadSolvedIds(otherDevice));

        var export = await _browser.GetStringAsync(
            new Uri("/account/data.json", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Contains($"challenge/quorum/{Challenge.Id}", export, StringComparison.Ordinal);

        using var deleted = await _browser.Submit("/account/data", "main form", ("sure", "on"));
        Assert.Equal(rows, await app.Count("kept_items"));
    }

    private static async Task<string> ReadSolvedIds(HttpClient browser, string url = Url) =>
        (await browser.Page(url)).QuerySelector(Form)!.GetAttribute("data-solved") ?? "";

    private async Task<string?> Submit(string settings)
    {
        using var response = await _browser.Submit(Url, Form, ("settings", settings));
        return response.Target();
    }
}
