using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Sets;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Interview.Web.Hiring;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Hiring.Sets.Adding;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Configuration;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>What a team gets by default if someone else created the site's first one.</summary>
public sealed class ReservedAccessTests(DefaultTeamsApp app) : IClassFixture<DefaultTeamsApp>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task It_invites_with_public_templates_and_is_told_so()
    {
        var (owner, team) = await CreateLaterTeam();
        var templates = Get<AssessmentTemplates>().ListForTeam(team);
        var start = $"/teams/{team.Id}/start";

        var notice = (await owner.Browser.Page(start)).QuerySelector("#public-templates code");
        using var sent = await owner.Sends(start, "start", ("set", "senior"), ("people", "Ines <ines@example.org>"));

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
        var (owner, team) = await CreateLaterTeam();
        var sets = Get<QuestionSets>();
        var set = (await sets.Create(owner.Id, team.Id, "Senior", Cancel)).Value;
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
        var (_, team) = await CreateLaterTeam();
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

    private async Task<(Member Owner, Team Team)> CreateLaterTeam()
    {
        await (await Member.Register(app)).CreatesTeam();
        var owner = await Member.Register(app);
        var id = (await Get<TeamStore>().Create(owner.Id, "Payments", Cancel)).Value;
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
