using System.Collections.Immutable;
using Interview.Data.Visitors;
using Interview.Playback.Formatting;
using Interview.Practice.Choosing;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Plans;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.InterviewDay;

/// <summary>The endpoints for the day of an interview and the days after it.</summary>
internal static class InterviewDayEndpoints
{
    private const int WarmUpLength = 10;

    /// <summary>The options for how an interview went.</summary>
    public static ImmutableArray<SelectOption> Verdicts { get; } =
        [new("well", "Well"), new("unsure", "Hard to say"), new("badly", "Not well")];

    public static void MapInterviewDay(this IEndpointRouteBuilder routes)
    {
        routes.MapPost($"{CheatSheet.Url}/warm-up", StartWarmUp);
        routes.MapPost($"{CheatSheet.Url}/pause", Pause);
        routes.MapPost($"{CheatSheet.DebriefUrl}/preview", Preview);
        routes.MapPost($"{CheatSheet.DebriefUrl}/save", Save);
    }

    /// <summary>
    /// Asks the questions answered correctly most often and never missed. It doesn't reschedule reviews.
    /// </summary>
    private static Task<IResult> StartWarmUp(DayNavigator navigator, HttpContext context) =>
        context.RunWithDay(day => navigator.StartSession(day, "A last review", PickWarmUpQuestions(day), Wish.Cram));

    private static IEnumerable<string> PickWarmUpQuestions(DailyPlan day) => day.Learner.Answers.Questions
        .Where(question => question.Value is { Reviews: > 0, MissedDays: 0 })
        .Where(question => day.Syllabus.TopicOf(question.Key) is not null)
        .OrderByDescending(question => question.Value.Reviews)
        .Take(WarmUpLength)
        .Select(question => question.Key);

    private static Task<IResult> Pause([FromForm] string? paused, PlanLogWriter planLog, HttpContext context) =>
        context.RunWithDay(async day =>
        {
            List<PlanEvent> added = [];
            if (paused != "no")
            {
                added.Add(new ReviewsPaused(day.Date));
            }

            await planLog.Write(day, added, entry => entry is ReviewsPaused);
            return null;
        });

    private static RazorComponentResult Preview([FromForm] string? asked, DebriefQuestions questions)
    {
        var text = FormText.NormalizeLines(asked);
        var lines = text.Length > DebriefQuestions.MaxTextLength ? [] : DebriefQuestions.ParseLines(text);
        var previews = lines.Take(DebriefQuestions.MaxLines)
            .Select(line => (line, questions.DescribeNearest(line)))
            .ToList();
        return new(typeof(DebriefQuestionPreview), new { Lines = previews });
    }

    /// <summary>Saves the debrief.</summary>
    private static async Task<IResult> Save(
        [FromForm] string? went,
        [FromForm] string? asked,
        [FromForm] string? date,
        [FromForm] string? then,
        DebriefQuestions questions,
        InterviewPlanEndpoints plan,
        DayReader days,
        PlanLogWriter planLog,
        VisitorAccounts visitors,
        HttpContext context)
    {
        // Only a browser without scripts sends this much, and it has no draft to come back to.
        if (FormText.NormalizeLines(asked).Length > DebriefQuestions.MaxTextLength)
        {
            return new RefusalResult(
                $"Your questions can have up to {Numbers.FormatCount(DebriefQuestions.MaxTextLength)} characters.",
                asked);
        }

        var lines = DebriefQuestions.ParseLines(asked);
        var next = plan.ParseInterviewDate(date);
        if (then == "plan" && next is null)
        {
            return Refuse(context, "date", asked);
        }

        if (lines.Count > DebriefQuestions.MaxLines)
        {
            return Refuse(context, "lines", asked);
        }

        var user = await context.EnsureVisitor(visitors);
        var ids = await questions.Save(user, lines);
        if (ids is null)
        {
            return Refuse(context, "full", asked);
        }

        var interviewDate = (await days.Load(user))?.RecentInterview;
        if (then == "plan")
        {
            await plan.StartNextRound(user, next!.Value);
        }

        if (await days.Load(user) is { } day)
        {
            await planLog.Write(day, ListLogEntries(day.Date, interviewDate, went, then, ids));
        }

        return TypedResults.LocalRedirect("/");
    }

    private static PlanEvent[] ListLogEntries(
        DateOnly today, DateOnly? interviewDate, string? outcome, string? nextAction, List<string> questionIds)
    {
        var verdict = Verdicts.FirstOrDefault(entry => entry.Value == outcome)?.Value ?? "";
        List<PlanEvent> entries = [new InterviewDebriefed(interviewDate ?? today, verdict)];

        // The coach plans a day from what happened before it, so yesterday's date puts the questions on today's plan.
        entries.AddRange(questionIds.Select(id => new InterviewQuestionSaved(today.AddDays(-1), id)));
        if (nextAction == "pause")
        {
            entries.Add(new ReviewsPaused(today));
        }

        return [.. entries];
    }

    /// <summary>Returns to the form with a 303, which keeps its draft. Without a draft, shows the text.</summary>
    private static IResult Refuse(HttpContext context, string problem, string? asked)
    {
        var hasDraft = DraftCleanupMiddleware.FindSubmitted(context)?.Number > 0;
        if (!hasDraft && !string.IsNullOrWhiteSpace(asked))
        {
            return new RefusalResult(InterviewPlanEndpoints.DescribeProblem(problem), asked);
        }

        context.Response.Headers.Location = $"{CheatSheet.DebriefUrl}?problem={problem}";
        return TypedResults.StatusCode(StatusCodes.Status303SeeOther);
    }
}
