using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>Configures the table of pending notifications. Rows are deleted with their membership.</summary>
internal static class NoticeTable
{
    public static void Configure(ModelBuilder model) => model.Entity<NoticeRow>(notices =>
    {
        notices.HasKey(notice => new { notice.TeamId, notice.UserId, notice.Id });
        notices.HasOne<MemberRow>().WithMany().HasForeignKey(notice => new { notice.TeamId, notice.UserId })
            .OnDelete(DeleteBehavior.Cascade);
        notices.HasIndex(notice => notice.DueAt);
    });
}
