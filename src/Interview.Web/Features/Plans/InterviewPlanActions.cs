using System.Globalization;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Practice.Planning;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Web.Components;
using Interview.Web.Components.Kit;
using Interview.Web.Features.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Features.Plans;

/// <summary>What the forms of an interview plan do. They work without a script.</summary>
internal sealed class InterviewPlanActions(
    CurrentPlan current,
    FollowedPlans plans,
    SavedSettings settings,
    QuizSessions sessions,
    VisitorAccounts visitors,
    QuestionBank bank,
    TimeProvider time)
{
    /// <summary>Names the sessions with the questions of a day of the plan, in the place of a quiz's slug.</summary>
    public const string QuizSlug = "plan";

    /// <summary>The last date that an interview can have is so many days from today.</summary>
    public const int DaysAheadMax = 366;

    public static void MapInterviewPlan(IEndpointRouteBuilder routes)
    {
        routes.MapPost($"{InterviewPlan.Address}/start", (
            [FromForm] string? date,
            [FromForm] string? level,
            [FromForm] FormValue[] week,
            InterviewPlanActions actions,
            HttpContext context) => actions.Start(date, level, week, context));
        routes.MapPost($"{InterviewPlan.Address}/answer", (
            [FromForm] string? _, InterviewPlanActions actions, HttpContext context) => actions.Answer(context));
        routes.MapPost($"{InterviewPlan.Address}/tick", (
            [FromForm] FormValue[] tick, [FromForm] string? done, InterviewPlanActions actions, HttpContext context) =>
            actions.Tick(tick, done == "yes", context));
        routes.MapPost($"{InterviewPlan.Address}/day-off", (
            [FromForm] string? date, [FromForm] string? off, InterviewPlanActions actions, HttpContext context) =>
            actions.TakeOff(date, off == "yes", context));
        routes.MapPost($"{InterviewPlan.Address}/stop", (
            [FromForm] string? _, InterviewPlanActions actions, HttpContext context) => actions.Stop(context));
        routes.MapGet($"/quiz/{QuizSlug}", () => TypedResults.LocalRedirect(InterviewPlan.Address));
    }

    /// <summary>The ids of a day's questions that are not answered yet.</summary>
    public static IEnumerable<string> OpenQuestions(PlanDay day, FollowedPlan followed) =>
        day.Day.Answer.Where(question => !followed.Answers.ContainsKey(question));

    /// <summary>What to tick so that a whole day is done: each of its topics, as they may move to other days.</summary>
    public static IEnumerable<string> TicksOf(PlanDay day) =>
        day.Day.Read.IsEmpty ? [day.Tick] : day.Day.Read.Select(Lesson.TickOf);

    /// <summary>Takes the date, the level and the weekdays; a plan that is followed goes on with them.</summary>
    private async Task<IResult> Start(string? date, string? level, FormValue[] days, HttpContext context)
    {
        var today = Times.StudyDay(time.GetUtcNow());
        if (!DateOnly.TryParseExact(date, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var interview)
            || interview <= today
            || interview > today.AddDays(DaysAheadMax))
        {
            return TypedResults.LocalRedirect($"{InterviewPlan.Address}?problem=date");
        }

        var week = Weekdays.All & days.Aggregate(
            Weekdays.None, (all, one) => Enum.TryParse<Weekdays>(one.Text, out var day) ? all | day : all);
        week = week == Weekdays.None ? Weekdays.All : week;
        var user = await context.EnsureVisitor(visitors);
        var before = await settings.Of(user);
        var isFollowed = await current.Of(user, VisitorLocale.TimeZone) is { Plan.Slug: InterviewPlan.Slug };
        await settings.Save(user, before with
        {
            InterviewOn = interview,
            Level = FormText.Choice<InterviewLevel>(level) ?? before.Level,
        });
        await (isFollowed
            ? plans.StudyOn(user, week)
            : plans.Start(
                user,
                InterviewPlan.Slug,
                new StudyDates(today, week),
                (VisitorLocale.TimeZone ?? TimeZoneInfo.Utc).Id));
        return TypedResults.LocalRedirect(InterviewPlan.Address);
    }

    /// <summary>Asks what is still open of the day that is due.</summary>
    private async Task<IResult> Answer(HttpContext context)
    {
        if (context.User.VisitorId() is not { } user
            || await current.Of(user, VisitorLocale.TimeZone)
                is not { Plan.Slug: InterviewPlan.Slug, Next: { } day } progress
            || OpenQuestions(day, progress.Followed).Select(bank.Find).OfType<Question>().ToList()
                is not { Count: > 0 } open)
        {
            return TypedResults.LocalRedirect(InterviewPlan.Address);
        }

        // Questions with one answer are the quickest way in.
        var questions = open.OrderBy(question => question is not SingleChoiceQuestion);
        var quiz = new Interview.Questions.Quiz(
            QuizSlug,
            day.Day.Title,
            new RichText("", ""),
            TimeSpan.Zero,
            [new QuizSection("1", day.Day.Title, [.. questions])]);
        var session = await sessions.Start(
            user, quiz, QuizMode.Practice, (await settings.Of(user)).AsksCertainty);
        return TypedResults.LocalRedirect($"/quiz/{QuizSlug}/{session}");
    }

    /// <summary>Forgets the date, and with it the plan; what was answered stays.</summary>
    private async Task<IResult> Stop(HttpContext context)
    {
        if (context.User.VisitorId() is { } user
            && await current.Of(user, VisitorLocale.TimeZone) is { Plan.Slug: InterviewPlan.Slug })
        {
            await settings.Save(user, await settings.Of(user) with { InterviewOn = null });
            await plans.Stop(user);
        }

        return TypedResults.LocalRedirect(InterviewPlan.Address);
    }

    /// <summary>Takes a date off, or takes that back: the plan moves to the dates that are left.</summary>
    private async Task<IResult> TakeOff(string? day, bool isOff, HttpContext context)
    {
        if (context.User.VisitorId() is { } user
            && DateOnly.TryParseExact(day, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var date)
            && await current.Of(user, VisitorLocale.TimeZone) is { Plan.Slug: InterviewPlan.Slug } progress
            && (await settings.Of(user)).InterviewOn is { } interview
            && (!isOff || DaysOff.Of(progress.Followed, progress.Today, interview).CanTake(date)))
        {
            await plans.Tick(user, DaysOff.TickOf(date), isOff);
        }

        return TypedResults.LocalRedirect(InterviewPlan.Address);
    }

    /// <summary>Notes that a day is done, or that it is not.</summary>
    private async Task<IResult> Tick(FormValue[] ticks, bool isDone, HttpContext context)
    {
        if (context.User.VisitorId() is { } user
            && await current.Of(user, VisitorLocale.TimeZone) is { Plan.Slug: InterviewPlan.Slug } progress)
        {
            var known = progress.Days.SelectMany(TicksOf).ToHashSet(StringComparer.Ordinal);
            foreach (var tick in ticks.Select(one => one.Text).Where(known.Contains))
            {
                await plans.Tick(user, tick, isDone);
            }
        }

        return TypedResults.LocalRedirect(InterviewPlan.Address);
    }
}
