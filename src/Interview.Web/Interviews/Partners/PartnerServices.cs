using Interview.Data.Partners;
using Interview.Web.Accounts.Emails;
using Interview.Web.Interviews.Partners.Finding;
using Interview.Web.Interviews.Partners.Meeting;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Interviews.Partners;

/// <summary>Registers the services and endpoints for partner matching.</summary>
internal static class PartnerServices
{
    public static IServiceCollection AddPartners(this IServiceCollection services, IConfiguration configuration)
    {
        var settings = PartnerSettings.Read(configuration);
        return services
            .AddSingleton(settings)
            .AddSingleton(provider => new PartnerOptions(
                settings.Scope,
                SendsEmails: provider.GetRequiredService<EmailOutbox>().IsConfigured
                    && provider.GetRequiredService<SiteUrl>().Address is not null))
            .AddSingleton<MatchmakingService>()
            .AddHostedService(provider => provider.GetRequiredService<MatchmakingService>());
    }

    public static void MapPartners(this IEndpointRouteBuilder routes)
    {
        routes.MapPartnerQueue();
        routes.MapMatches();
        routes.MapPartnerCalendar();
    }
}
