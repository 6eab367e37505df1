using System.Collections.Immutable;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Mocks.Sessions;
using Interview.Practice.Planning;
using Interview.Questions;
using Interview.Web.Shared.Controls;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Plans;

/// <summary>Starts, changes, and stops a learner's interview plan.</summary>
internal sealed class InterviewPlans(
    QuestionBank bank,
    DayReader days,
    PlanLogWriter planLog,
    FollowedPlans plans,
    SavedSettings settings,
    TimeProvider time)
{
    public const string Url = "/plans/" + DayReader.Slug;

    public const string Title = "Your interview plan";

    /// <summary>The maximum number of days from today to an interview.</summary>
    public const int MaxDaysAhead = 366;

    /// <summary>What to say about a date that <see cref="ParseInterviewDate"/> doesn't accept.</summary>
    public const string DateProblem =
        "Choose a date from tomorrow on, within a year. It's fine to guess: you can change it anytime.";

    private const int MaxInterviews = 10;

    /// <summary>Whether a date can be taken off. At least one other must remain.</summary>
    public static bool CanTakeOff(DailyPlan day, DateOnly date) => date >= day.Date
        && day.Coached.Countdown.Days.Contains(date) && day.Coached.Countdown.GetDaysLeft(day.Date) > 1;

    /// <summary>Parses a valid interview date. Returns null for any other text.</summary>
    public DateOnly? ParseInterviewDate(string? text)
    {
        var today = TimeText.ToStudyDay(time.GetUtcNow());
        var date = PlanLog.ParseDate(text);
        return date > today && date <= today.AddDays(MaxDaysAhead) ? date : null;
    }

    /// <summary>Starts or updates a plan. The interviews after the nearest one stay.</summary>
    public async Task Start(Guid user, PlanSettings chosen)
    {
        var day = await days.Load(user);
        var first = day is { HasSchedule: true } ? day.Goal.First : TimeText.ToStudyDay(time.GetUtcNow());
        var round = chosen.Round ?? day?.Log.Round ?? PlanLog.DefaultRound;
        await planLog.Follow(user, new StudyDates(first, chosen.Week), chosen.Minutes, round, chosen.Preset);
        ImmutableArray<DateOnly> dates = [];
        if (chosen.Interview is { } nearest)
        {
            var furtherDates = day?.Upcoming.Skip(1) ?? [];
            dates = [nearest, .. furtherDates];
        }

        await SetDates(user, dates, chosen.Level);
    }

    /// <summary>Starts a plan for another round, with the previous plan's minutes and weekdays.</summary>
    public async Task StartNextRound(Guid user, DateOnly date)
    {
        var day = await days.Load(user);
        var dates = new StudyDates(TimeText.ToStudyDay(time.GetUtcNow()), day?.Plan?.Dates.Week ?? Weekdays.All);
        var round = day?.Log.Round ?? PlanLog.DefaultRound;
        await planLog.Follow(user, dates, day?.Plan?.Minutes, round, bank.FindPreset(day?.Plan?.Plan));
        await SetDates(user, [date, .. day?.Upcoming ?? []]);
    }

    /// <summary>Adds a further interview to a plan that has one.</summary>
    public async Task<Result<Done>> AddInterview(DailyPlan day, string? text)
    {
        if (ParseInterviewDate(text) is not { } date)
        {
            return new Refusal.Invalid(DateProblem);
        }

        if (day.Upcoming.Count() >= MaxInterviews)
        {
            return new Refusal.Invalid($"A plan can have up to {MaxInterviews} interviews.");
        }

        await SetDates(day.User, [.. day.Upcoming, date]);
        return new Done();
    }

    /// <summary>Removes an interview that isn't the only one.</summary>
    public async Task<Result<Done>> RemoveInterview(DailyPlan day, string text)
    {
        var dates = day.Upcoming.Where(date => date != PlanLog.ParseDate(text)).ToImmutableArray();
        if (dates.IsEmpty)
        {
            return new Refusal.Invalid("That's your only interview now. Change its date, or stop the plan.");
        }

        await SetDates(day.User, dates);
        return new Done();
    }

    /// <summary>Ends the plan by removing its dates. Answers are kept.</summary>
    public async Task Stop(DailyPlan day)
    {
        await settings.Save(day.User, day.Learner.Settings with { InterviewOn = null });
        await plans.UpdateLog(day.User, [], entry => entry is InterviewScheduled);
        await plans.Stop(day.User);
    }

    /// <summary>Sets or clears a day off. The plan shifts to the remaining dates.</summary>
    public async Task<Result<Done>> SetDayOff(DailyPlan day, string? text, bool isOff)
    {
        if (PlanLog.ParseDate(text) is not { } date || (isOff && !CanTakeOff(day, date)))
        {
            return new Refusal.Invalid("That day is no longer in your plan, or it's the only one left.");
        }

        await plans.SetCompleted(day.User, PlanEventFormat.Write(new DayTakenOff(date)), isOff);
        return new Done();
    }

    /// <summary>Stores each interview date in the plan log, and the nearest one in the settings too.</summary>
    private async Task SetDates(Guid user, ImmutableArray<DateOnly> dates, InterviewLevel? level = null)
    {
        var before = await settings.Get(user);
        var nearest = dates.Min(date => (DateOnly?)date);
        await settings.Save(user, before with { InterviewOn = nearest, Level = level ?? before.Level });
        await plans.UpdateLog(
            user,
            dates.Select(date => new InterviewScheduled(date)),
            entry => entry is InterviewScheduled or ReviewsPaused);
    }
}

/// <summary>What a learner chooses for their plan.</summary>
/// <param name="Interview">The date of the nearest interview. Only a plan with a preset can do without one.</param>
/// <param name="Round">The interview's subject, or null to keep it.</param>
/// <param name="Level">The learner's level, or null to keep it.</param>
internal sealed record PlanSettings(
    DateOnly? Interview, RoundKind? Round, InterviewLevel? Level, int Minutes, Weekdays Week, StudyPlan? Preset);
