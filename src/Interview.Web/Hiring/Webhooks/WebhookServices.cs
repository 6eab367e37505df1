namespace Interview.Web.Hiring.Webhooks;

/// <summary>Registers the webhook delivery services.</summary>
internal static class WebhookServices
{
    public static IServiceCollection AddWebhooks(this IServiceCollection services) =>
        services
            .AddSingleton(provider => WebhookUrlPolicy.Read(provider.GetRequiredService<IConfiguration>()))
            .AddSingleton<WebhookClient>()
            .AddHostedService<WebhookSender>();
}
