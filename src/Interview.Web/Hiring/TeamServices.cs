using Interview.Data.Hiring.Members;
using Interview.Web.Hiring.Deciding;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Hiring.Messages;
using Interview.Web.Hiring.People.Table;
using Interview.Web.Hiring.Records;
using Interview.Web.Hiring.Reports;
using Interview.Web.Hiring.Sets;
using Interview.Web.Hiring.Sets.Files;
using Interview.Web.Hiring.Sets.Statistics;
using Interview.Web.Hiring.Sets.Updating;
using Interview.Web.Hiring.Sets.Workspace;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Interview.Web.Hiring.Webhooks;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Content;

namespace Interview.Web.Hiring;

/// <summary>Registers the services for team pages.</summary>
internal static class TeamServices
{
    public static IServiceCollection AddTeams(this IServiceCollection services, IConfiguration configuration) =>
        services
            .AddSingleton(ReadReservedPolicy(configuration))
            .AddPerBank<TeamQuestionValidator>()
            .AddTransient<DraftChecker>()
            .AddTransient<TeamQuestionEditSession>()
            .AddTransient<QuestionWriter>()
            .AddTransient<SetWorkspaceState>()
            .AddSingleton<SetStatusLoader>()
            .AddSingleton<SetTrial>()
            .AddTransient<SetResultsLoader>()
            .AddSingleton<SelectionSets>()
            .AddPerBank<SetFolders>()
            .AddHostedService<DeletionEmails>()
            .AddSingleton<InvitationSender>()
            .AddSingleton<InvitationEditor>()
            .AddTransient<QuestionSelectionLoader>()
            .AddPerBank<AssessmentTemplates>()
            .AddPerBank<ExportTables>()
            .AddSingleton<ActionItems>()
            .AddSingleton<ResultActionItems>()
            .AddSingleton<DecisionSaver>()
            .AddSingleton<DecisionEmails>()
            .AddTransient<DecisionSession>()
            .AddSingleton<CandidateTableLoader>()
            .AddSingleton<DigestEmails>()
            .AddSingleton<TeamEmails>()
            .AddHostedService<TeamEmailService>()
            .AddWebhooks();

    /// <summary>Reads which other teams the operator gives the reserved questions.</summary>
    /// <exception cref="SettingException">The setting is invalid.</exception>
    public static ReservedQuestionPolicy ReadReservedPolicy(IConfiguration configuration)
    {
        const string Key = "Site:ReservedQuestionTeams";
        var entries = (configuration[Key] ?? "").Split([',', ';', ' '], StringSplitOptions.RemoveEmptyEntries);
        if (entries is [var only] && only.Equals("all", StringComparison.OrdinalIgnoreCase))
        {
            return new ReservedQuestionPolicy(AllowsAll: true, []);
        }

        return new ReservedQuestionPolicy(AllowsAll: false, [.. entries.Select(ParseId)]);

        static Guid ParseId(string text)
        {
            if (!Guid.TryParse(text, out var id))
            {
                throw new SettingException($"{Key} has \"{text}\". Use all, or team IDs separated by commas.");
            }

            return id;
        }
    }
}
