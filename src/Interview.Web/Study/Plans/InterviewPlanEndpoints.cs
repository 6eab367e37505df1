using System.Collections.Immutable;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Visitors;
using Interview.Mocks.Sessions;
using Interview.Practice.Coaching;
using Interview.Practice.Planning;
using Interview.Questions;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.InterviewDay;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.Plans;

/// <summary>Handles an interview plan's forms. They work without JavaScript.</summary>
internal sealed class InterviewPlanEndpoints(
    QuestionBank bank,
    DayReader days,
    PlanLogWriter planLog,
    FollowedPlans plans,
    SavedSettings settings,
    VisitorAccounts visitors,
    TimeProvider time)
{
    public const string Url = "/plans/" + DayReader.Slug;

    public const string Title = "Your interview plan";

    /// <summary>The maximum number of days from today to an interview.</summary>
    public const int MaxDaysAhead = 366;

    private const int MaxInterviews = 10;

    public static void MapInterviewPlan(IEndpointRouteBuilder routes)
    {
        routes.MapPost($"{Url}/start", (
            [FromForm] string? date,
            [FromForm] string? level,
            [FromForm] string? minutes,
            [FromForm] string[] week,
            [FromForm] string? preset,
            [FromForm] string? round,
            InterviewPlanEndpoints actions,
            HttpContext context) => actions.Start(date, level, minutes, week, preset, round, context));
        routes.MapPost($"{Url}/dates", (
            [FromForm] string? date, [FromForm] string? remove, InterviewPlanEndpoints actions, HttpContext context) =>
            context.RunWithDay(day => actions.ChangeDates(day, date, remove)));
        routes.MapPost($"{Url}/day-off", (
            [FromForm] string? date, [FromForm] string? off, InterviewPlanEndpoints actions, HttpContext context) =>
            context.RunWithDay(day => actions.SetDayOff(day, date, off == "yes")));
        routes.MapPost($"{Url}/stop", (
            InterviewPlanEndpoints actions,
            HttpContext context) => context.RunWithDay(actions.Stop));
    }

    /// <summary>Explains what's allowed, given the problem's name from the URL.</summary>
    public static string DescribeProblem(string name) => name switch
    {
        "minutes" => "Choose 45, 90, or 120 minutes a day.",
        "dates" => $"A plan can have up to {MaxInterviews} interviews.",
        "lines" =>
            $"Write up to {DebriefQuestions.MaxLines} questions, with {DebriefQuestions.MaxTextLength:N0} characters.",
        "full" =>
            $"You can have up to {Interview.Data.Questions.OwnQuestions.MaxQuestions:N0} questions of your own. "
            + "Delete some first.",
        _ => "Choose a date from tomorrow on, within a year. It's fine to guess: you can change it anytime.",
    };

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

    /// <summary>Starts a plan for another round, with the previous plan's minutes and weekdays.</summary>
    public async Task StartNextRound(Guid user, DateOnly date)
    {
        var day = await days.Load(user);
        var dates = new StudyDates(TimeText.ToStudyDay(time.GetUtcNow()), day?.Plan?.Dates.Week ?? Weekdays.All);
        var round = day?.Log.Round ?? PlanLog.DefaultRound;
        await planLog.Follow(user, dates, day?.Plan?.Minutes, round, bank.FindPreset(day?.Plan?.Plan));
        await SetDates(user, [date, .. day?.Upcoming ?? []]);
    }

    /// <summary>Combines the selected weekdays. If none is selected, every day is a study day.</summary>
    private static Weekdays ParseWeek(string[] weekdays)
    {
        var week = Weekdays.None;
        foreach (var name in weekdays)
        {
            if (Enum.TryParse<Weekdays>(name, out var weekday))
            {
                week |= weekday & Weekdays.All;
            }
        }

        return week == Weekdays.None ? Weekdays.All : week;
    }

    /// <summary>Starts or updates a plan from the next interview date, level, daily minutes, and weekdays.</summary>
    private async Task<IResult> Start(
        string? date, string? level, string? minutes, string[] weekdays, string? slug, string? round,
        HttpContext context)
    {
        var dailyMinutes = minutes is null ? Goal.UsualDay : FormText.ParseInt(minutes) ?? 0;
        var preset = bank.FindPreset(slug);
        var interview = ParseInterviewDate(date);
        var isDateValid = interview is not null || (preset is not null && string.IsNullOrEmpty(date));
        if (!isDateValid || !Goal.MinutesOffered.Contains(dailyMinutes))
        {
            var problem = isDateValid ? "minutes" : "date";
            return TypedResults.LocalRedirect($"/plans/{preset?.Slug ?? DayReader.Slug}?problem={problem}");
        }

        var user = await context.EnsureVisitor(visitors);
        var day = await days.Load(user);
        var first = day is { HasSchedule: true } ? day.Goal.First : TimeText.ToStudyDay(time.GetUtcNow());
        var kind = FormText.ParseEnum<RoundKind>(round) ?? day?.Log.Round ?? PlanLog.DefaultRound;
        await planLog.Follow(user, new StudyDates(first, ParseWeek(weekdays)), dailyMinutes, kind, preset);
        ImmutableArray<DateOnly> dates = [];
        if (interview is { } nearest)
        {
            var furtherDates = day?.Upcoming.Skip(1) ?? [];
            dates = [nearest, .. furtherDates];
        }

        await SetDates(user, dates, FormText.ParseEnum<InterviewLevel>(level));
        return TypedResults.LocalRedirect("/");
    }

    /// <summary>Adds a further interview, or removes one that isn't the only one.</summary>
    private async Task<string?> ChangeDates(DailyPlan day, string? added, string? removed)
    {
        var dates = day.Upcoming.Where(date => date != PlanLog.ParseDate(removed)).ToImmutableArray();
        var canChange = day.Plan is not null && !dates.IsEmpty;
        if (removed is null)
        {
            if (ParseInterviewDate(added) is not { } newDate)
            {
                return $"{Url}?problem=date";
            }

            if (dates.Length >= MaxInterviews)
            {
                return $"{Url}?problem=dates";
            }

            dates = dates.Add(newDate);
        }

        if (canChange)
        {
            await SetDates(day.User, dates);
        }

        return Url;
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

    /// <summary>Ends the plan by removing its dates. Answers are kept.</summary>
    private async Task<string?> Stop(DailyPlan day)
    {
        await settings.Save(day.User, day.Learner.Settings with { InterviewOn = null });
        await plans.UpdateLog(day.User, [], entry => entry is InterviewScheduled);
        await plans.Stop(day.User);
        return Url;
    }

    /// <summary>Sets or clears a day off. The plan shifts to the remaining dates.</summary>
    private async Task<string?> SetDayOff(DailyPlan day, string? text, bool isOff)
    {
        if (PlanLog.ParseDate(text) is { } date && (!isOff || CanTakeOff(day, date)))
        {
            await plans.SetCompleted(day.User, PlanEventFormat.Write(new DayTakenOff(date)), isOff);
        }

        return Url;
    }
}
