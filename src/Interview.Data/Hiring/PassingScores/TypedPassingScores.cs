using System.Globalization;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Webhooks;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.PassingScores;

/// <summary>Stores a team's manually entered passing score, which overrides the estimated one.</summary>
/// <remarks>It's stored out of the whole set's points, so excluding a question keeps the same percentage.</remarks>
public sealed class TypedPassingScores(TeamAuthorizer authorizer, GradedAttempts attempts)
{
    private const int DecimalPlaces = 2;

    /// <summary>Sets or clears the passing score, which must be above 0 and at most the maximum.</summary>
    public Task<Result<Done>> Save(
        Guid user, Guid teamId, Guid assessment, double? points, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            var query = context.QueryAssessment(assessment);
            var row = await query.SingleOrDefaultAsync();
            if (row is null)
            {
                return new Refusal.NotFound();
            }

            var finished = GradedAttempts.QueryFinishedIds(context.Db, assessment, context.Now);
            var stored = await attempts.LoadStored(context.Db, row, finished, only: _ => false, CancellationToken.None);
            var maxPoints = Math.Round(stored.Slots.Sum(slot => slot.Points), DecimalPlaces);
            var rounded = Round(points);
            var isValid = rounded is null || (rounded > 0 && rounded <= maxPoints);
            if (!isValid)
            {
                return new TeamRefusal.InvalidPassingScore(maxPoints);
            }

            if (Nullable.Equals(rounded, FindTyped(stored)))
            {
                return new Done();
            }

            var unscaled = rounded / GetCountedShare(stored);
            await query.ExecuteUpdateAsync(rows => rows.SetProperty(item => item.PassingScore, unscaled));
            await FinalResultPublisher.FlagGroups(context, assessment);
            await context.WriteAuditEntry(TeamAction.SetPassingScore, assessment, new AuditDetails
            {
                Detail = Estimates.DescribeTiming(await Estimates.HasScores(context, assessment)),
                Before = Describe(FindTyped(stored), maxPoints),
                After = Describe(rounded, maxPoints),
            });
            return new Done();
        }, cancel);

    /// <summary>Returns the typed passing score, scaled to the questions that still count; or null.</summary>
    internal static double? FindTyped(StoredAttempts stored) =>
        Round(stored.Assessment.PassingScore * GetCountedShare(stored));

    private static double GetCountedShare(StoredAttempts stored) =>
        stored.Slots.Sum(slot => slot.Points) / SetSlot.ListForSet(stored.Set).Sum(slot => slot.Points);

    private static double? Round(double? points) => points is { } value ? Math.Round(value, DecimalPlaces) : null;

    private static string Describe(double? points, double maxPoints) =>
        points is null ? "none" : string.Create(CultureInfo.InvariantCulture, $"{points} of {maxPoints} points");
}
