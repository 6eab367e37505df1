using Interview.Web.Hiring.Inviting;
using Interview.Web.Hiring.Messages;
using Interview.Web.Hiring.Records;
using Interview.Web.Hiring.Sets;
using Interview.Web.Hiring.Sets.Files;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Hiring.Webhooks;
using Interview.Web.Shared.Content;

namespace Interview.Web.Hiring;

/// <summary>Registers the services for team pages.</summary>
internal static class TeamServices
{
    public static IServiceCollection AddTeams(this IServiceCollection services) =>
        services
            .AddPerBank<ItemValidator>()
            .AddSingleton<SetTrial>()
            .AddPerBank<SetFolders>()
            .AddHostedService<DeletionEmails>()
            .AddSingleton<InvitationSender>()
            .AddTransient<QuestionSelectionLoader>()
            .AddPerBank<AssessmentTemplates>()
            .AddSingleton<ActionItems>()
            .AddSingleton<ResultActionItems>()
            .AddSingleton<TeamEmails>()
            .AddHostedService<TeamEmailService>()
            .AddWebhooks();
}
