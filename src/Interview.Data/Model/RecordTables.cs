using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>Configures the records that hiring teams keep to justify their decisions.</summary>
internal static class RecordTables
{
    public static void Configure(ModelBuilder model)
    {
        model.Entity<AuditEntryRow>().HasIndex(entry => new { entry.AssessmentId, entry.CandidateNumber });
        model.Entity<AuditEntryRow>().HasIndex(entry => new { entry.AssessmentId, entry.At });
        model.Entity<GroupCountRow>(counts =>
        {
            counts.HasKey(count => new { count.AssessmentId, count.IsAdvanced, count.Name });
            counts.HasOne<AssessmentRow>().WithMany().HasForeignKey(count => count.AssessmentId)
                .OnDelete(DeleteBehavior.Cascade);
        });
    }
}
