namespace Interview.Web.Study.Reminders;

/// <summary>Registers the services for review reminder emails.</summary>
internal static class ReminderServices
{
    public static IServiceCollection AddReminders(this IServiceCollection services) => services
        .AddSingleton<UnsubscribeEndpoints>()
        .AddSingleton<ReviewEmails>()
        .AddSingleton<ReviewEmailSender>()
        .AddHostedService(provider => provider.GetRequiredService<ReviewEmailSender>());
}
