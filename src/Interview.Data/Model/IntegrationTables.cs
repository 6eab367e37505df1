using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>Configures the API and webhook tables. Their rows are deleted with the team.</summary>
internal static class IntegrationTables
{
    public static void Configure(ModelBuilder model)
    {
        model.Entity<ApiKeyRow>(keys =>
        {
            keys.Property(key => key.Scopes).HasConversion<string>();
            keys.HasOne<TeamRow>().WithMany().HasForeignKey(key => key.TeamId)
                .OnDelete(DeleteBehavior.Cascade);
            keys.HasIndex(key => key.TeamId);
            keys.HasIndex(key => key.KeyHash).IsUnique();
        });
        model.Entity<ApiAnswerRow>(answers =>
        {
            answers.HasKey(answer => new { answer.By, answer.RequestHash });
            answers.HasOne<TeamRow>().WithMany().HasForeignKey(answer => answer.TeamId)
                .OnDelete(DeleteBehavior.Cascade);
        });
        model.Entity<WebhookRow>(webhooks =>
        {
            webhooks.Property(webhook => webhook.Tracker).HasConversion<string>();
            webhooks.HasOne<TeamRow>().WithMany().HasForeignKey(webhook => webhook.TeamId)
                .OnDelete(DeleteBehavior.Cascade);
            webhooks.HasIndex(webhook => webhook.TeamId);
        });
        model.Entity<DeliveryRow>(deliveries =>
        {
            deliveries.HasOne<WebhookRow>().WithMany().HasForeignKey(delivery => delivery.WebhookId)
                .OnDelete(DeleteBehavior.Cascade);
            deliveries.HasIndex(delivery => new { delivery.WebhookId, delivery.Id });

            // A partial index finds the few pending deliveries without scanning the completed ones.
            deliveries.HasIndex(delivery => delivery.DueAt).HasFilter("due_at IS NOT NULL");
        });
        ConfigureCandidates(model);
    }

    private static void ConfigureCandidates(ModelBuilder model) => model.Entity<CandidateRow>(candidates =>
    {
        candidates.Property(candidate => candidate.Tracker).HasConversion<string>();
        candidates.Property(candidate => candidate.NotifiedGroup).HasConversion<string>();
        candidates.HasIndex(candidate => candidate.ResultDueAt).HasFilter("result_due_at IS NOT NULL");
    });
}
