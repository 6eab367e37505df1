namespace Interview.Data.Hiring.Webhooks;

/// <summary>A webhook endpoint that receives a team's events.</summary>
/// <param name="Address">The endpoint's URL.</param>
public sealed record Webhook(Guid Id, string Address, DateTimeOffset CreatedAt);

/// <summary>A newly created webhook endpoint and its signing secret.</summary>
/// <param name="Secret">The signing secret, which is returned only once.</param>
public sealed record NewWebhook(Guid Id, string Secret);
