using Interview.Data;
using Interview.Data.Accounts;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Data.Tests.Shortcuts;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.EndToEnd.Tests.App;

internal static class TeamSetup
{
    private const string PublicQuestion = "replication/quorum-overlap";

    /// <summary>The usual terms, for an app process, which is on the real clock.</summary>
    public static AssessmentTerms Terms => HiringTeam.GetTerms(DateTimeOffset.UtcNow);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Stores a team with a set of one question, and returns its owner and its URLs.</summary>
    public static async Task<(string Email, string TeamUrl, string SetUrl)> CreateTeamWithSet(this AppProcess app)
    {
        await using var services = CreateServices(app);
        var team = await HiringTeam.Create(services, Terms, PublicQuestion);
        return (team.Email, team.Address, $"{team.Address}/sets/{team.Set}");
    }

    /// <summary>Stores a team with one invitation, and returns its owner and the URL that gives more time.</summary>
    public static async Task<(string Email, string EditUrl)> CreateTeamWithInvitation(this AppProcess app)
    {
        await using var services = CreateServices(app);
        var team = await HiringTeam.Create(services, Terms, PublicQuestion);
        var link = await team.Invite();
        return (team.Email, $"{team.Address}/assessments/{team.Assessment}?edit={link.Candidate}#invited");
    }

    /// <summary>Stores a team whose set has three sections: its own questions, a public one, and a draw.</summary>
    public static async Task<(string Email, string SetUrl)> CreateTeamWithOwnQuestions(
        this AppProcess app, params string[] prompts)
    {
        await using var services = CreateServices(app);
        var team = await HiringTeam.Create(services, Terms, PublicQuestion);
        var teamId = Guid.Parse(team.Address.Split('/')[^1]);
        var owner = (await services.GetRequiredService<UserManager<Account>>().FindByEmailAsync(team.Email))!.Id;
        var questions = services.GetRequiredService<OwnQuestions>();
        var own = new List<SetPart>();
        foreach (var (prompt, id) in prompts.Zip(questions.NewIds()))
        {
            var text = TeamQuestionText.WithId(
                id, QuestionFormParser.Normalize($"{prompt}\n- [ ] A mutex\n- [x] A lease"));
            var question = questions.Parse(id, text).Question!;
            (await services.GetRequiredService<TeamQuestionStore>().Save(owner, teamId, question, Cancel)).Succeeded();
            own.Add(new FixedPart(id));
        }

        SetSection[] sections =
        [
            new("Ours", 1, 30, IsShuffled: false, [.. own]),
            new("Bank", 1, 30, IsShuffled: false, [new FixedPart(PublicQuestion)]),
            new("Drawn", 1, 30, IsShuffled: false, [new DrawnPart(1, "consensus", 1, 5)]),
        ];
        await services.GetRequiredService<QuestionSets>()
            .Save(owner, teamId, team.Set, "Senior", new SetDefinition([.. sections], []), Cancel);
        return (team.Email, $"{team.Address}/sets/{team.Set}");
    }

    private static ServiceProvider CreateServices(AppProcess app) => new ServiceCollection()
        .AddLogging()
        .AddSingleton(TimeProvider.System)
        .AddSingleton(Repository.Bank)
        .AddInterviewData(new(DatabaseProvider.Sqlite, $"Data Source={app.Database.File}"))
        .BuildServiceProvider();
}
