using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Model;
using Interview.Data.Preferences;
using Interview.Practice.Coaching;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Plans;

/// <summary>Merges a visitor's study plan and interview dates with an account's.</summary>
internal static class PlanMerge
{
    private const string InterviewVerb = "interview";
    private const string VisitVerb = "visit";

    /// <summary>
    /// The first words of the entries that belong to one plan's schedule, such as its days off and the end of a day.
    /// They would contradict the other plan. All other entries record work.
    /// </summary>
    private static readonly ImmutableArray<string> ScheduleVerbs =
        [InterviewVerb, "round", "paused", "began", "started", "off", nameof(StudyActionKind.Ended)];

    /// <summary>
    /// Keeps the account's plan, unless only the visitor follows a plan that they made. The plan that stays gets the
    /// work that was done in the other one, and the account's calendar. The visitor's interviews are taken over only
    /// if the account has none ahead.
    /// </summary>
    public static async Task Combine(InterviewDb db, Guid visitor, Guid account, DateTimeOffset now)
    {
        var accountPlan = await db.StudyPlans.SingleOrDefaultAsync(row => row.UserId == account);
        var visitorPlan = await db.StudyPlans.SingleOrDefaultAsync(row => row.UserId == visitor);
        var timeZone = TimeZones.Find(accountPlan?.TimeZone) ?? TimeZoneInfo.Utc;
        var today = DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(now, timeZone).DateTime);
        var hasInterviewAhead = ListInterviewDates(accountPlan).Any(date => date >= today)
            || await db.Settings.AnyAsync(row => row.UserId == account && row.Settings.InterviewOn >= today);
        if (!hasInterviewAhead)
        {
            await CopyInterview(db, visitor, account, today);
        }

        if (visitorPlan is null)
        {
            return;
        }

        var keepsAccountPlan = accountPlan is not null && !YieldsTo(accountPlan, visitorPlan, hasInterviewAhead);
        var kept = keepsAccountPlan ? accountPlan! : visitorPlan;
        var replaced = keepsAccountPlan ? visitorPlan : accountPlan;
        var work = replaced is null ? [] : ListWork(replaced, kept);
        var interviews = ListInterviews(accountPlan);
        if (!hasInterviewAhead)
        {
            interviews = interviews.Concat(ListInterviews(visitorPlan));
        }

        var entries = kept.Ticks.Where(entry => GetVerb(entry.Key) != InterviewVerb).Concat(work).Concat(interviews);
        var ticks = kept.Ticks.Clear().AddRange(entries.DistinctBy(entry => entry.Key, StringComparer.Ordinal));
        var calendarKey = (accountPlan ?? visitorPlan).CalendarKey;
        if (replaced is not null)
        {
            await db.StudyPlans.Where(row => row.UserId == replaced.UserId).ExecuteDeleteAsync();
        }

        await db.StudyPlans.Where(row => row.UserId == kept.UserId).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Ticks, ticks)
            .SetProperty(row => row.CalendarKey, calendarKey));
    }

    /// <summary>A day's visits are numbered, so they're taken over only if the plan that stays has none then.</summary>
    private static IEnumerable<KeyValuePair<string, DateTimeOffset>> ListWork(StudyPlanRow replaced, StudyPlanRow kept)
    {
        var visitDays = kept.Ticks.Keys.Select(FindVisitDay).OfType<string>().ToList();
        return replaced.Ticks
            .Where(entry => !ScheduleVerbs.Contains(GetVerb(entry.Key), StringComparer.Ordinal))
            .Where(entry => FindVisitDay(entry.Key) is not { } day || !visitDays.Contains(day));

        static string? FindVisitDay(string entry) => entry.Split(' ') is [VisitVerb, var day, ..] ? day : null;
    }

    private static bool YieldsTo(StudyPlanRow accountPlan, StudyPlanRow visitorPlan, bool hasInterviewAhead)
    {
        if (visitorPlan.IsStopped)
        {
            return false;
        }

        return accountPlan.IsStopped || (IsDefault(accountPlan) && !hasInterviewAhead && !IsDefault(visitorPlan));
    }

    /// <summary>Whether the app started the plan by itself, when the learner opened an item on Today.</summary>
    private static bool IsDefault(StudyPlanRow plan) => plan is { Plan: FollowedPlans.CoachSlug, Minutes: null };

    /// <summary>Copies the visitor's next interview, and their level if the account hasn't chosen one.</summary>
    private static async Task CopyInterview(InterviewDb db, Guid visitor, Guid account, DateOnly today)
    {
        var visitorRow = await db.Settings.SingleOrDefaultAsync(row => row.UserId == visitor);
        if (visitorRow?.Settings.InterviewOn is not { } date)
        {
            return;
        }

        var level = visitorRow.Settings.Level;
        var isAhead = date >= today;
        await db.Settings
            .Where(row => row.UserId == account && (isAhead || row.Settings.InterviewOn == null))
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.Settings.InterviewOn, date)
                .SetProperty(row => row.Settings.Level, row => row.Settings.Level ?? level));
    }

    private static IEnumerable<KeyValuePair<string, DateTimeOffset>> ListInterviews(StudyPlanRow? plan) =>
        plan?.Ticks.Where(entry => GetVerb(entry.Key) == InterviewVerb) ?? [];

    private static IEnumerable<DateOnly> ListInterviewDates(StudyPlanRow? plan)
    {
        foreach (var entry in ListInterviews(plan))
        {
            if (DateOnly.TryParse(entry.Key[InterviewVerb.Length..], CultureInfo.InvariantCulture, out var date))
            {
                yield return date;
            }
        }
    }

    private static string GetVerb(string entry) => entry.Split(' ')[0];
}
