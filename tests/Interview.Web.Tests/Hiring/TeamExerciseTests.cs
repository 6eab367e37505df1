using System.Net;
using AngleSharp.Html.Dom;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Sessions;
using Interview.Questions.Tests;
using Interview.Web.Hiring.Sets;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Tests.Hiring.Assessing;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

public sealed class TeamExerciseTests(ExerciseApp app) : IClassFixture<ExerciseApp>
{
    private static readonly string Text = TeamQuestionText.WithoutId(CodeSamples.Exercise);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_team_saves_an_exercise_once_the_judge_has_proved_it()
    {
        var author = await Member.Register(app);
        var team = await author.CreatesTeam();
        var wrong = Text.Replace(CodeSamples.Start, CodeSamples.Holds, StringComparison.Ordinal);

        var (_, problem) = await author.Writes(team, wrong);
        var (saved, _) = await author.Writes(team, Text);

        var line = wrong.Split('\n').IndexOf("```python") + 1;
        Assert.StartsWith($"Line {line}: The starter code already passes.", problem, StringComparison.Ordinal);
        var page = await author.Browser.Page($"{team}/items/{TeamQuestionIds.ToSlug(saved!.Id)}");
        Has(page, "Write the code", "secret_counter", "No lock at all");
    }

    [Fact]
    public async Task A_candidate_gets_the_start_and_nothing_of_the_check_the_solution_or_the_mistakes()
    {
        var (_, link, browser) = await Start();

        var page = await browser.Page($"/assess/{link.Key}");

        Assert.Contains("def add(self):", page.QuerySelector("textarea")!.OuterHtml, StringComparison.Ordinal);
        Assert.All(
            ["secret_counter", "self.guard", "No lock at all", "How many steps"],
            secret => Assert.DoesNotContain(secret, page.DocumentElement.OuterHtml, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_report_has_the_code_as_it_was_typed_its_verdict_and_its_run()
    {
        const string Code = $"# 1,000 <adds>\n{CodeSamples.Broken}";

        var (report, _) = await Submit(Code);

        Has(report, "Missed", "# 1,000 <adds>", "An update was lost.", "Ann", "0 of 1 points");
    }

    [Fact]
    public async Task Unknown_goes_to_a_reviewer()
    {
        var (report, owner) = await Submit(CodeSamples.Unknown);
        Has(report, "Needs grading", "0 of 0 points so far");

        var assessment = report.QuerySelector(".crumbs a")!.GetAttribute("href")!;
        Has(await owner.Page($"{assessment}/mark"), "The code meets every requirement of the task.");
        using var marked = await owner.Submit($"{assessment}/mark", ".marking form", ("found", "0"));

        var link = (await owner.Page(assessment)).QuerySelector("td.name-cell a")!.GetAttribute("href")!;
        Has(await owner.Page(link), "1 of 1 points", "Correct");
    }

    [Fact]
    public async Task A_member_who_tries_a_set_gets_the_verdict()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var set = await owner.Publishes(team, CodeSamples.Id);
        var run = (await app.Services.GetRequiredService<SetTrial>().Start(owner.Id, GetId(team), GetId(set)))!;
        var sessions = app.Services.GetRequiredService<QuizSessions>();
        await Type(owner.Browser, run, CodeSamples.Stuck);

        await sessions.Finish(owner.Id, GetId(run), Cancel);

        Has(await owner.Browser.Page($"{run}/result"), "0 of 1");
        Has(await owner.Browser.Page($"{run}/review"), "Stuck", "self.guard.acquire()");
    }

    private static Guid GetId(string address) => Guid.Parse(address.Split('/')[^1]);

    /// <summary>Saves code as the page's script would, and returns the session ID.</summary>
    private static async Task<Guid> Type(HttpClient browser, string page, string code)
    {
        var draft = (await browser.Page(page)).QuerySelector("saved-draft")!.GetAttribute("href")!;
        using var saved = await browser.PutAsJsonAsync(
            draft, new { Fields = new { Answer = new[] { code } }, Number = 0 }, Cancel);
        Assert.Equal(HttpStatusCode.OK, saved.StatusCode);
        return Guid.Parse(draft.Split('/')[^2]);
    }

    private static void Has(IHtmlDocument page, params string[] texts) => Assert.All(
        texts, text => Assert.Contains(text, page.QuerySelector("main")!.TextContent, StringComparison.Ordinal));

    private async Task<(HiringTeam Team, CandidateLink Link, HttpClient Browser)> Start()
    {
        var team = await HiringTeam.Create(app.Services, HiringTeam.Terms, CodeSamples.Id);
        var (link, browser) = (await team.Invite(), app.CreateClient());
        using var started = await browser.Submit($"/assess/{link.Key}", "main form");
        return (team, link, browser);
    }

    private async Task<(IHtmlDocument Report, HttpClient Owner)> Submit(string code)
    {
        var (team, link, browser) = await Start();
        var session = await Type(browser, $"/assess/{link.Key}", code);
        var learner = await app.Query($"SELECT user_id FROM sessions WHERE id = '{$"{session}".ToUpperInvariant()}'");
        await app.Services.GetRequiredService<QuizSessions>().Finish(Guid.Parse((string)learner!), session, Cancel);

        var owner = app.CreateClient();
        using var signedIn = await owner.Submit(
            "/account/sign-in", "main form", ("email", team.Email), ("password", HiringTeam.Password));
        var address = $"{team.Address}/assessments/{team.Assessment}/candidates/{link.Candidate}/report";
        return (await owner.Page(address), owner);
    }
}
