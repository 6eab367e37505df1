using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Shortcuts;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

public sealed class NewAssessmentTests(MailingApp app) : IClassFixture<MailingApp>
{
    private static readonly (string, string) Ann = ("people", "Ann <ann@example.org>");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Inviting_publishes_a_set_only_if_it_has_changed()
    {
        var (owner, team, set) = await CreateDraft();
        var url = $"/teams/{team}/start?set={set}";

        using var first = await owner.Sends(url, "invite", Ann, ("extra", "0"));
        await CloseTests(owner, team);
        using var second = await owner.Sends(url, "invite", Ann, ("extra", "0"));
        await CloseTests(owner, team);
        await Get<QuestionSets>().Save(owner.Id, team, set, "Ours", Define(minutes: 40), Cancel);
        using var third = await owner.Sends(url, "invite", ("later", "on"));

        var assessments = await Get<Assessments>().ListForTeam(owner.Id, team, Cancel);
        Assert.Equal(
            [(1, 30, 1), (1, 30, 1), (2, 40, 0)],
            assessments!.Select(row => (row.Version, row.Terms.Minutes, row.Candidates)).Order());
        Assert.All(assessments!, row => Assert.True(row.Terms.SkipsDemographicSurvey));
    }

    [Fact]
    public async Task Choosing_a_set_that_has_an_open_test_joins_it_and_invites_no_one_twice()
    {
        var (owner, team, set) = await CreateDraft();
        var url = $"/teams/{team}/start";

        using var first = await owner.Sends(url, "invite", ("set", $"{set}"), Ann);
        using var again = await owner.Sends(url, "invite", ("set", $"{set}"), Ann);
        using var other = await owner.Sends(url, "invite", ("set", $"{set}"), ("people", "Bob <bob@example.org>"));

        Assert.NotNull((await again.Page()).QuerySelector("[name=known]"));
        Assert.Equal(2, Assert.Single((await Get<Assessments>().ListForTeam(owner.Id, team, Cancel))!).Candidates);
    }

    [Fact]
    public async Task A_set_that_needs_approval_is_refused_by_the_page_and_the_service()
    {
        var (owner, team, set) = await CreateDraft();
        (await Get<TeamStore>().RequireApproval(owner.Id, team, isWanted: true, Cancel)).Succeeded();
        var terms = TermsForm.CreateDefault("Ours", 30, Get<TimeProvider>().GetUtcNow());

        using var refused = await owner.Sends($"/teams/{team}/start?set={set}", "invite", Ann);
        await Get<Assessments>().PublishAndCreate(
            owner.Id, team, new FirstAssessment(new("Ours", Define(30)), terms) { SetId = set }, Cancel);

        Assert.Matches("isn't approved yet", (await refused.Page()).QuerySelector("[role=alert]")!.TextContent);
        Assert.Empty((await Get<Assessments>().ListForTeam(owner.Id, team, Cancel))!);
    }

    [Fact]
    public async Task The_coding_exercise_is_announced_and_the_optional_settings_are_saved()
    {
        var (owner, team, _) = await CreateDraft();

        using var sent = await owner.Sends(
            $"/teams/{team}/start", "invite", Ann, ("exercise", "on"), ("days", "5"), ("survey", "on"), ("send", "on"));

        var email = Assert.Single(await app.Emails());
        var page = await app.CreateClient().Page(
            new Uri((await sent.Page()).QuerySelector("#invitation-link")!.GetAttribute("value")!).AbsolutePath);
        Assert.All([email.Text, page.Body!.TextContent], text => Assert.Matches("write code in Python", text));
        var terms = Assert.Single((await Get<Assessments>().ListForTeam(owner.Id, team, Cancel))!).Terms;
        Assert.Equal((5, false, email.ReplyTo), (terms.DaysToStart, terms.SkipsDemographicSurvey, terms.ContactEmail));
    }

    [Theory]
    [InlineData(1000, "Send 1,000 invitations")]
    [InlineData(1001, "Fix the list first")]
    public async Task The_button_offers_only_what_can_be_sent(int count, string label)
    {
        var (owner, team, _) = await CreateDraft();
        owner.Browser.DefaultRequestHeaders.AcceptLanguage.ParseAdd("en-US");
        var people = string.Join('\n', Enumerable.Range(1, count).Select(number => $"p{number}@example.org"));

        using var preview = await owner.Sends(
            $"/teams/{team}/start", "invite", ("people", people), ("step", "preview"), ("send", "on"));

        Assert.Equal(label, (await preview.Page()).QuerySelector("#send")!.TextContent);
    }

    private static SetDefinition Define(int minutes) =>
        new([new SetSection("Core", 1, minutes, IsShuffled: false, [new DrawnPart(2, "replication", 1, 5)])], []);

    private T Get<T>()
        where T : notnull => app.Services.GetRequiredService<T>();

    private async Task<(Member Owner, Guid Team, Guid Set)> CreateDraft()
    {
        var (owner, _) = await app.Register();
        var team = Guid.Parse((await owner.CreatesTeam()).Split('/')[^1]);
        var set = (await Get<QuestionSets>().Create(owner.Id, team, "Ours", Cancel)).Succeeded();
        await Get<QuestionSets>().Save(owner.Id, team, set, "Ours", Define(minutes: 30), Cancel);
        return (owner, team, set);
    }

    private async Task CloseTests(Member owner, Guid team)
    {
        var now = Get<TimeProvider>().GetUtcNow();
        foreach (var test in (await Get<Assessments>().ListForTeam(owner.Id, team, Cancel))!)
        {
            var closed = test.Terms with { OpensAt = now.AddDays(-2), ClosesAt = now.AddDays(-1) };
            await Get<InvitationEditor>().UpdateTerms(owner.Id, team, test.Id, closed, mayShorten: true);
        }
    }
}
