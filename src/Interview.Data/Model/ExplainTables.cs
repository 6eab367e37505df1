using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>The keys and indexes of takes, and of the short mocks before them.</summary>
internal static class ExplainTables
{
    public static void Configure(ModelBuilder modelBuilder)
    {
        var takes = modelBuilder.Entity<TakeRow>();
        takes.HasOne<UserRow>().WithMany().HasForeignKey(row => row.UserId).OnDelete(DeleteBehavior.Cascade);
        takes.HasIndex(row => new { row.UserId, row.Topic });

        var interviews = modelBuilder.Entity<ShortMockRow>();
        interviews.HasOne<UserRow>().WithMany().HasForeignKey(row => row.UserId).OnDelete(DeleteBehavior.Cascade);
        interviews.HasIndex(row => new { row.UserId, row.Topic, row.Number });
    }
}
