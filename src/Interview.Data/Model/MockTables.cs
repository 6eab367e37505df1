using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>Configures the mock interview tables.</summary>
internal static class MockTables
{
    public static void Configure(ModelBuilder model)
    {
        var sessions = model.Entity<MockSessionRow>();
        sessions.ToTable("mock_sessions");
        sessions.Property(session => session.Level).HasConversion<string>();
        sessions.HasOne<UserRow>().WithMany().HasForeignKey(session => session.CandidateId)
            .OnDelete(DeleteBehavior.Restrict);
        sessions.HasOne<UserRow>().WithMany().HasForeignKey(session => session.InterviewerId)
            .OnDelete(DeleteBehavior.Restrict);
        sessions.HasIndex(session => new { session.CandidateId, session.Id });
        sessions.HasIndex(session => new { session.InterviewerId, session.Id });
        sessions.HasIndex(session => session.InviteKey).IsUnique();
        sessions.HasIndex(session => session.ShareKey).IsUnique();

        var events = model.Entity<MockEventRow>();
        events.ToTable("mock_events");
        events.HasKey(row => new { row.SessionId, row.Number });
        events.Property(row => row.By).HasConversion<string>();
        events.Property(row => row.Kind).HasConversion<string>();
        events.HasOne<MockSessionRow>().WithMany().HasForeignKey(row => row.SessionId)
            .OnDelete(DeleteBehavior.Cascade);

        var documents = model.Entity<MockPaperRow>();
        documents.ToTable("mock_papers");
        documents.HasKey(row => new { row.SessionId, row.Paper });
        documents.Property(row => row.Paper).HasConversion<string>();
        documents.HasOne<MockSessionRow>().WithMany().HasForeignKey(row => row.SessionId)
            .OnDelete(DeleteBehavior.Cascade);

        var versions = model.Entity<MockVersionRow>();
        versions.ToTable("mock_versions");
        versions.HasKey(version => new { version.SessionId, version.Paper, version.Number });
        versions.Property(version => version.Paper).HasConversion<string>();
        versions.HasOne<MockSessionRow>().WithMany().HasForeignKey(version => version.SessionId)
            .OnDelete(DeleteBehavior.Cascade);
    }
}
