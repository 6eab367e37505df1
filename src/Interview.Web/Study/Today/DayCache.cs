using System.Diagnostics.CodeAnalysis;
using Interview.Data.Learning;
using Interview.Web.Shared.Controls;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Study.Today;

/// <summary>Caches each learner's day, and its summary, which every page needs, until their revision changes.</summary>
[SuppressMessage("Design", "CA1001", Justification = "The caches hold only memory, and are collected with their bank.")]
internal sealed class DayCache(DayReader days, DayText words, DayItemUrls urls, LearnerStates states, TimeProvider time)
{
    private const int MaxSummaries = 20_000;
    private const int MaxDays = 200;

    private static readonly MemoryCacheEntryOptions EntryOptions =
        new() { AbsoluteExpirationRelativeToNow = TimeSpan.FromMinutes(1), Size = 1 };

    private readonly MemoryCache _summaries = new(new MemoryCacheOptions { SizeLimit = MaxSummaries });
    private readonly MemoryCache _days = new(new MemoryCacheOptions { SizeLimit = MaxDays });

    public async Task<DaySummary> GetSummary(Guid user, CancellationToken cancel) =>
        await GetSummary(await states.Get(user), () => days.Load(user, cancel));

    public async Task<DaySummary> GetSummary(LearnerState? state, Func<Task<DailyPlan?>> loadDay)
    {
        if (state is null || CreateKey(state) is not { } key)
        {
            return DaySummary.Empty;
        }

        var summary = await _summaries.GetOrCreateAsync(key, _ => LoadSummary(), EntryOptions);
        return summary!;

        async Task<DaySummary> LoadSummary()
        {
            var day = await loadDay();
            return Summarize(day!);
        }
    }

    public async Task<DailyPlan?> GetDay(LearnerState? state)
    {
        if (state is null || CreateKey(state) is not { } key)
        {
            return await days.Load(state?.User);
        }

        return await _days.GetOrCreateAsync(key, _ => days.Load(state.User), EntryOptions);
    }

    public DaySummary Summarize(DailyPlan day) => new([.. day.DueQuestions], [.. ListItems(day)])
    {
        HasPlan = day.Plan is not null && !day.IsPaused,
        Topics = day.Coached.Progress.Answers.ToDictionary(
            topic => topic.Key,
            topic => new TopicStatus(day.Coached.Progress.GetStanding(topic.Key), topic.Value),
            StringComparer.Ordinal),
        Round = day.Log.Round,
        SetAside = [.. day.SetAside],
    };

    /// <summary>Returns null for a learner who has no answer, take, mock, or plan.</summary>
    private object? CreateKey(LearnerState state)
    {
        if (!state.HasAnswers && !state.HasTakes && !state.HasMocks && state.Plan is null)
        {
            return null;
        }

        var today = TimeText.ToStudyDay(time.GetUtcNow());
        return (state.Revision, today, VisitorLocale.TimeZone?.Id);
    }

    private IEnumerable<DaySummaryItem> ListItems(DailyPlan day) =>
        from item in day.Plan is null || day.Coached.IsEnded ? [] : day.List.Items
        let prefixes = urls.ListUrlPrefixes(day, item)
        select new DaySummaryItem(item.Key, words.GetTitle(day, item), item.IsDone, [.. prefixes]);
}
