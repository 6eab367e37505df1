using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Model;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Practice.Coaching;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Upgrades;

/// <summary>Rewrites what learners checked off in the study plans of earlier releases.</summary>
/// <remarks>
/// Up to format 3, an entry had no date, and a guide or a scenario that was read in a plan had no read mark of its own.
/// Up to format 6, the default list stored no round, and taught design. An entry that nothing reads stays as it is.
/// </remarks>
/// <param name="bank">Has the presets, whose days the oldest entries name.</param>
internal sealed class Step08PlanEntries(ILogger<Step08PlanEntries> log, QuestionBank? bank = null) : IUpgradeStep
{
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        foreach (var user in await db.StudyPlans.Select(row => row.UserId).ToListAsync(cancel))
        {
            await Conversion.Run(db, log, user, () => Convert(db, user, cancel), cancel);
        }
    }

    private static string FormatEntry(string verb, DateOnly date, string subject) =>
        string.Create(CultureInfo.InvariantCulture, $"{verb} {date:O} {subject}");

    private static async Task AddReadMarks(
        InterviewDb db, Guid user, ImmutableSortedDictionary<string, DateTimeOffset> entries, CancellationToken cancel)
    {
        var readings = entries.ToLookup(
            entry => FollowedPlans.FindReadItem(entry.Key), entry => entry.Value, StringComparer.Ordinal);
        var items = readings.Select(reading => reading.Key).OfType<string>().ToList();
        if (items.Count == 0)
        {
            return;
        }

        var saved = db.SavedItems.Where(row => row.UserId == user && items.Contains(row.Item));
        await saved.Where(row => !row.IsRead)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsRead, true), cancel);
        var missing = items.Except(await saved.Select(row => row.Item).ToListAsync(cancel), StringComparer.Ordinal);
        db.SavedItems.AddRange(missing.Select(item =>
            new SavedItemRow { UserId = user, Item = item, IsRead = true, ChangedAt = readings[item].Max() }));
    }

    private async Task Convert(InterviewDb db, Guid user, CancellationToken cancel)
    {
        await db.LockUser(user);
        var query = db.StudyPlans.Where(row => row.UserId == user);

        // A node of the last release may have deleted it meanwhile.
        if (await query.SingleOrDefaultAsync(cancel) is not { } plan)
        {
            return;
        }

        var settings = await db.Settings.SingleOrDefaultAsync(row => row.UserId == user, cancel);
        var entries = AddDates(plan, settings);
        if (plan.Minutes is null && !entries.Keys.Any(entry => entry.StartsWith("round ", StringComparison.Ordinal)))
        {
            entries = entries.Add(FormatEntry("round", plan.First, nameof(RoundKind.Design)), plan.StartedAt);
        }

        if (entries != plan.Ticks)
        {
            await query.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Ticks, entries), cancel);
        }

        await AddReadMarks(db, user, entries, cancel);
    }

    private ImmutableSortedDictionary<string, DateTimeOffset> AddDates(StudyPlanRow plan, SettingsRow? settings)
    {
        var days = LearnerDays.Parse(settings?.Zones);
        var zone = TimeZones.Find(settings?.Settings.TimeZone ?? plan.TimeZone) ?? TimeZoneInfo.Utc;
        var entries = plan.Ticks;
        foreach (var (entry, at) in plan.Ticks)
        {
            foreach (var (kind, subject) in ParseUndated(entry, plan.Plan))
            {
                entries = entries.Remove(entry).SetItem(FormatEntry($"{kind}", days.GetDay(at, zone), subject), at);
            }
        }

        return entries;
    }

    private IEnumerable<(StudyActionKind Kind, string Subject)> ParseUndated(string entry, string preset) =>
        entry.Split(' ', 2) switch
        {
            ["topic", var topic] => [(StudyActionKind.Closed, topic)],
            ["read", var topic] => [(StudyActionKind.Closed, topic), (StudyActionKind.Read, topic)],
            ["run", var link] => [(StudyActionKind.Ran, link.Split('?')[0])],
            ["day", var title] => ListTopics(title, preset).Select(topic => (StudyActionKind.Closed, topic)),
            _ => [],
        };

    private IEnumerable<string> ListTopics(string dayTitle, string preset)
    {
        var presets = bank?.Plans ?? [];

        // False sorts before true, so a day's title is looked up in the learner's own preset first.
        return presets.OrderBy(other => other.Slug != preset)
            .SelectMany(other => other.Days)
            .Where(day => day.Title == dayTitle)
            .Take(1)
            .SelectMany(day => day.Read);
    }
}
