using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>Configures the tables for an assessment's graders and the estimates behind its passing score.</summary>
internal static class GradingTables
{
    public static void Configure(ModelBuilder model)
    {
        model.Entity<GraderRow>(graders =>
        {
            graders.HasKey(grader => new { grader.AssessmentId, grader.MemberId });
            graders.HasOne<AssessmentRow>().WithMany().HasForeignKey(grader => grader.AssessmentId)
                .OnDelete(DeleteBehavior.Cascade);
        });
        model.Entity<EstimateRow>(estimates =>
        {
            estimates.HasKey(estimate => new { estimate.AssessmentId, estimate.MemberId, estimate.Slot });
            estimates.HasOne<AssessmentRow>().WithMany().HasForeignKey(estimate => estimate.AssessmentId)
                .OnDelete(DeleteBehavior.Cascade);
        });
    }
}
