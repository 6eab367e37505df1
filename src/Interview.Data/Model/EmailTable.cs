using Interview.Data.Accounts;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>Configures the email outbox table. Emails are deleted with their recipient.</summary>
internal static class EmailTable
{
    public static void Configure(ModelBuilder model) => model.Entity<EmailRow>(emails =>
    {
        emails.HasOne<Account>().WithMany().HasForeignKey(email => email.AccountId).OnDelete(DeleteBehavior.Cascade);
        emails.HasOne<CandidateRow>().WithMany().HasForeignKey(email => email.CandidateId)
            .OnDelete(DeleteBehavior.Cascade);
        emails.Property(email => email.Later).HasConversion<string>();
        emails.HasIndex(email => email.AccountId);
        emails.HasIndex(email => email.CandidateId);
        emails.HasIndex(email => email.DueAt);
    });
}
