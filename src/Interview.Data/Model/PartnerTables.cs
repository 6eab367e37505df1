using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>Configures the tables for partner practice.</summary>
internal static class PartnerTables
{
    public static void Configure(ModelBuilder model)
    {
        var partners = model.Entity<PartnerRow>();
        partners.HasKey(row => row.UserId);
        partners.HasOne<UserRow>().WithOne().HasForeignKey<PartnerRow>(row => row.UserId)
            .OnDelete(DeleteBehavior.Cascade);
        partners.Property(row => row.Level).HasConversion<string>();
        partners.Property(row => row.Turns).HasConversion<string>();
        partners.HasIndex(row => row.ActiveUntil);
        partners.HasIndex(row => row.InLineUntil);
        partners.HasIndex(row => row.CalendarKey).IsUnique();

        var matches = model.Entity<MatchRow>();
        matches.Property(row => row.Kind).HasConversion<string>();
        matches.Property(row => row.State).HasConversion<string>();
        matches.HasMany(row => row.Seats).WithOne(seat => seat.Match).HasForeignKey(seat => seat.MatchId)
            .OnDelete(DeleteBehavior.Cascade);
        matches.HasIndex(row => new { row.State, row.EndedAt });
        ConfigureSeats(model);
    }

    private static void ConfigureSeats(ModelBuilder model)
    {
        var seats = model.Entity<MatchSeatRow>();
        seats.Ignore(seat => seat.Other).HasKey(seat => new { seat.MatchId, seat.UserId });
        seats.HasOne<UserRow>().WithMany().HasForeignKey(seat => seat.UserId).OnDelete(DeleteBehavior.Cascade);
        seats.Property(seat => seat.Level).HasConversion<string>();
        seats.Property(seat => seat.Note).HasConversion<string>();
        seats.Property(seat => seat.News).HasConversion<string>();
        seats.Property(seat => seat.Excuse).HasConversion<string>();
        seats.Property(seat => seat.Report).HasConversion<string>();
        seats.HasIndex(seat => seat.UserId);
        seats.HasIndex(seat => seat.News).HasFilter("news IS NOT NULL");
        seats.HasIndex(seat => seat.FeedbackDueAt).HasFilter("feedback_due_at IS NOT NULL");
        seats.HasIndex(seat => seat.IsReportUnread).HasFilter("is_report_unread");
    }
}
