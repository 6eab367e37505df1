using System.Net;
using System.Text;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Sets;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Tests;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Library.Questions;
using Interview.Web.Tests.Shared.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class TeamImportTests(SmallApp app)
{
    private static readonly byte[] Sheet =
        "Question,A,B,Answer\nWhich expires?,Mutex,Lease,B\nWhat is a quorum?,,,A majority"u8.ToArray();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_spreadsheet_imported_twice_makes_one_set_that_is_ready_to_send()
    {
        var member = await Member.Register(app);
        var url = await member.CreatesTeam();
        var team = Guid.Parse(url.Split('/')[^1]);
        var sets = app.Services.GetRequiredService<QuestionSets>();

        foreach (var heading in new[] { "2 questions imported", "Already imported" })
        {
            using var upload = await member.Browser.Upload("backend.csv", Sheet, $"{url}/import");
            using var saved = await member.Browser.Submit(upload.Target()!, "#save-import");
            Assert.Equal(heading, (await member.Browser.Page(saved.Target()!)).QuerySelector("h1")!.TextContent);
            using var invite = await member.Browser.Submit(saved.Target()!, "[value=invite]", ("next", "invite"));

            var set = Assert.Single((await sets.ListForTeam(member.Id, team, Cancel))!);
            Assert.Equal($"{url}/start?set={set.Id}", invite.Target());
            Assert.DoesNotContain("backend", set.Title, StringComparison.OrdinalIgnoreCase);
            Assert.Empty((await sets.Check(member.Id, team, set.Id, Cancel))!.Faults);
        }

        var items = (await app.Services.GetRequiredService<TeamItems>().ListForTeam(member.Id, team, Cancel))!;
        Assert.Equal(["Lease", "A majority"], items.Select(item => item.Question.RightAnswer.Plain));
        Assert.Single(Assert.IsType<OpenQuestion>(items[1].Question).Rubric);
    }

    [Fact]
    public async Task A_busy_judge_is_reported_as_busy_and_the_import_can_be_retried()
    {
        var member = await Member.Register(app);
        using var upload = await member.Browser.Upload(
            "counter.md", Encoding.UTF8.GetBytes(CodeSamples.Exercise), $"{await member.CreatesTeam()}/import");

        using var busy = await FullQueue.During(app.Services, Save);
        using var saved = await Save();

        Assert.Contains("The judge is busy. Try again in a moment.", await busy.Text(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Redirect, saved.StatusCode);

        Task<HttpResponseMessage> Save() => member.Browser.Submit(upload.Target()!, "#save-import");
    }

    [Fact]
    public async Task A_teams_preview_opens_only_for_that_team()
    {
        var member = await Member.Register(app);
        using var upload = await member.Browser.Upload("backend.csv", Sheet, $"{await member.CreatesTeam()}/import");
        var id = upload.Target()!.Split('/')[^1];

        await member.Browser.Page($"/questions/import/{id}", HttpStatusCode.NotFound);
        await member.Browser.Page($"{await member.CreatesTeam()}/import/{id}", HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task The_old_URL_redirects()
    {
        var member = await Member.Register(app);
        var url = await member.CreatesTeam();

        using var response = await member.Browser.GetAsync(new Uri($"{url}/sets/import", UriKind.Relative), Cancel);

        Assert.Equal($"{url}/import", response.Target());
    }
}
