using Interview.Web.Accounts.Access;
using Interview.Web.Shared.Layout;
using Interview.Web.Site.Operating.Announcing;
using Interview.Web.Site.Operating.Monitoring;
using Interview.Web.Site.Operating.Users;

namespace Interview.Web.Site.Operating;

/// <summary>Registers the services for the operators' page.</summary>
internal static class OperatingServices
{
    public static IServiceCollection AddOperating(this IServiceCollection services) => services
        .AddSingleton<RecentRequests>()
        .AddSingleton<RecentErrors>()
        .AddSingleton<ILoggerProvider>(provider => provider.GetRequiredService<RecentErrors>())
        .AddSingleton<ProcessMeter>()
        .AddHostedService(provider => provider.GetRequiredService<ProcessMeter>())
        .AddSingleton<LocalNode>()
        .AddSingleton<SiteMonitor>()
        .AddSingleton<IAnnouncementSource>(provider => provider.GetRequiredService<SiteMonitor>())
        .AddScoped<UserOperations>()
        .AddHostedService(provider => provider.GetRequiredService<SiteMonitor>())
        .AddSingleton<OperatingFallback>()
        .AddSingleton<AnnouncementEditor>()
        .AddScoped<OperatingReport>()
        .AddScoped<OperatorAuthorizer>();
}
