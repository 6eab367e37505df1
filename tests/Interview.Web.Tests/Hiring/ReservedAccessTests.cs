using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Interview.Web.Hiring;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Hiring.Sets.Adding;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Configuration;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>Which teams get the reserved questions by default, and what the others get.</summary>
public sealed class ReservedAccessTests(DefaultTeamsApp app) : IClassFixture<DefaultTeamsApp>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task On_a_server_an_operators_team_gets_them_and_the_first_team_does_not()
    {
        await using var server = new DefaultTeamsApp();
        var stranger = await Member.Register(server);
        var admin = await Member.Register(server);
        await server.Query("UPDATE accounts SET is_operator = 1 WHERE id = $id", ("$id", admin.Id));

        Assert.False(await NewTeamGetsThem(server, stranger));
        Assert.True(await NewTeamGetsThem(server, admin));
    }

    [Theory, InlineData(null, true), InlineData("198.51.100.9", false)]
    public async Task On_my_own_computer_my_team_gets_them_unless_I_come_through_a_proxy(
        string? forwardedFor, bool getsThem)
    {
        await using var local = new DefaultTeamsApp();
        local.UseKestrel(0);
        local.StartServer();
        var address = local.Services.GetRequiredService<IServer>().Features
            .GetRequiredFeature<IServerAddressesFeature>().Addresses.Single();
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false };
        using var browser = new HttpClient(handler) { BaseAddress = new Uri(address) };
        if (forwardedFor is not null)
        {
            browser.DefaultRequestHeaders.Add("X-Forwarded-For", forwardedFor);
        }

        var member = await Member.FindByEmail(local, browser, await browser.Register());

        Assert.Equal(getsThem, await NewTeamGetsThem(local, member));
    }

    [Fact]
    public async Task Another_team_invites_with_public_templates_and_is_told_so()
    {
        var (owner, team) = await CreateOrdinaryTeam();
        var templates = Get<AssessmentTemplates>().ListForTeam(team);
        var start = $"/teams/{team.Id}/start";

        var notice = (await owner.Browser.Page(start)).QuerySelector("#public-templates code");
        using var sent = await owner.Sends(start, "invite", ("set", "senior"), ("people", "Ines <ines@example.org>"));

        Assert.Equal($"{team.Id}", notice?.TextContent);
        Assert.Equal(
            ["12 questions, 45 min", "12 questions, 60 min", "12 questions, 75 min"],
            templates.Select(template => template.Size));
        Assert.All(
            templates.SelectMany(template => template.WithExercise().Questions),
            question => Assert.Equal(QuestionVisibility.Public, question.GetVisibility()));
        Assert.Single((await Get<Assessments>().ListForTeam(owner.Id, team.Id, Cancel))!);
    }

    [Fact]
    public async Task A_set_that_names_reserved_questions_cannot_show_try_or_publish_them()
    {
        var (owner, team) = await CreateOrdinaryTeam();
        var sets = Get<QuestionSets>();
        var set = (await sets.Create(owner.Id, team.Id, "Senior", Cancel)).Succeeded();
        var reserved = Get<QuestionBank>().ReservedQuestions.ToList();
        var anyTopic = new DrawnPart(1, Topic: "", From: 1, To: 5) { UsesTeamPool = true };
        SetPart[] parts = [new FixedPart(reserved[0].Id), DrawnPart.FromReserved(1, "senior-judgment"), anyTopic];
        var section = new SetSection("Core", 1, 30, IsShuffled: false, [.. parts]);
        await sets.Save(owner.Id, team.Id, set, "Senior", new SetDefinition([section], []), Cancel);

        var check = (await sets.Publish(owner.Id, team.Id, set, Cancel))!;
        var text = (await owner.Browser.Page($"/teams/{team.Id}/sets/{set}")).Body!.TextContent;

        Assert.Null(check.Version);
        Assert.Empty(check.PossibleQuestions);
        Assert.Null(await sets.Draw(owner.Id, team.Id, set, Cancel));
        Assert.Contains("isn't available to your team", text, StringComparison.Ordinal);
        Assert.All(reserved, question => Assert.DoesNotContain(question.Title, text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_picker_has_no_reserved_question()
    {
        var (_, team) = await CreateOrdinaryTeam();
        var bank = Get<QuestionBank>();

        var catalog = new QuestionCatalog(bank, Get<BankSearch>(), bank.ListReserved(team));

        Assert.DoesNotContain(catalog.Search(""), question => QuestionIds.IsReserved(question.Id));
    }

    [Fact]
    public void The_setting_takes_team_IDs_but_not_names()
    {
        Guid[] ids = [Guid.NewGuid(), Guid.NewGuid()];
        using var settings = new ConfigurationManager();

        settings["Site:ReservedQuestionTeams"] = string.Join(", ", ids);
        Assert.Equal(ids, TeamServices.ReadReservedPolicy(settings).TeamIds);

        settings["Site:ReservedQuestionTeams"] = "Payments";
        Assert.Throws<SettingException>(() => TeamServices.ReadReservedPolicy(settings));
    }

    private static async Task<bool> NewTeamGetsThem(DefaultTeamsApp site, Member owner)
    {
        var id = Guid.Parse((await owner.CreatesTeam()).Split('/')[^1]);
        return (await site.Services.GetRequiredService<TeamStore>().Find(owner.Id, id, Cancel))!.HasReservedQuestions;
    }

    private async Task<(Member Owner, Team Team)> CreateOrdinaryTeam()
    {
        var owner = await Member.Register(app);
        var id = (await Get<TeamStore>().Create(owner.Id, "Payments", Cancel)).Succeeded();
        return (owner, (await Get<TeamStore>().Find(owner.Id, id, Cancel))!);
    }

    private T Get<T>()
        where T : notnull => app.Services.GetRequiredService<T>();
}

/// <summary>The app without the setting that gives every team the reserved questions.</summary>
public sealed class DefaultTeamsApp : App
{
    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        builder.UseSetting("Site:ReservedQuestionTeams", "");
    }
}
