using System.Collections.Immutable;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;

namespace Interview.Data.Model;

/// <summary>Configures the study plan table.</summary>
internal static class StudyPlanTable
{
    public static void Configure(ModelBuilder model)
    {
        var plans = model.Entity<StudyPlanRow>();
        plans.ToTable("StudyPlans").HasKey(plan => plan.UserId);
        plans.HasOne<UserRow>().WithOne().HasForeignKey<StudyPlanRow>(plan => plan.UserId)
            .OnDelete(DeleteBehavior.Restrict);
        plans.HasIndex(plan => plan.CalendarKey).IsUnique();
        plans.Property(plan => plan.Ticks).HasConversion(
            ticks => JsonSerializer.Serialize(ticks, JsonSerializerOptions.Default),
            text => JsonSerializer.Deserialize<ImmutableSortedDictionary<string, DateTimeOffset>>(
                text, JsonSerializerOptions.Default)!,
            new ValueComparer<ImmutableSortedDictionary<string, DateTimeOffset>>(
                (first, other) => first == other, ticks => ticks.Count, ticks => ticks));
    }
}
