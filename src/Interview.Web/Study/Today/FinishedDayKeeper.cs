using Interview.Web.Accounts.Merging;

namespace Interview.Web.Study.Today;

/// <inheritdoc/>
/// <remarks>
/// Today's list is computed from the learner's history, so merged answers can add items to it. In that case, the day is
/// ended as if the learner had ended it, and "Keep going" leads to the new items.
/// </remarks>
internal sealed class FinishedDayKeeper(DayReader days, PlanLogWriter planLog) : IFinishedDayKeeper
{
    /// <inheritdoc/>
    public async Task<T> Merge<T>(Guid learner, Guid? other, Func<Task<T>> merge)
    {
        if (other is null || other == learner)
        {
            return await merge();
        }

        var before = await days.Load(learner);
        var result = await merge();
        if (before is not null && IsFinished(before) && await days.Load(learner) is { } after && !IsFinished(after))
        {
            await planLog.SetEnded(after, isEnded: true);
        }

        return result;
    }

    private static bool IsFinished(DailyPlan day) => day.Coached.IsEnded || day.IsDone;
}
