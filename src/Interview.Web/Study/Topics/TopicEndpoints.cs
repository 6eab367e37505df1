using Interview.Data.Visitors;
using Interview.Practice.Coaching;
using Interview.Web.Library.Topics;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.Topics;

/// <summary>Handles a topic's Continue: on its page, in its steps outside a day, and on a scenario's page.</summary>
internal static class TopicEndpoints
{
    public static void MapTopics(this IEndpointRouteBuilder routes) =>
        routes.MapPost(TopicUrls.GetContinue("{subject}/{name}"), Continue);

    /// <summary>Stores the step that was just finished, if any, and opens the next one.</summary>
    private static async Task<IResult> Continue(
        string subject,
        string name,
        [FromForm] string? step,
        VisitorTopics topics,
        PlanLogWriter planLog,
        CurrentLearner learner,
        VisitorAccounts visitors,
        TimeProvider time,
        HttpContext context)
    {
        if ((await topics.Paths).GetValueOrDefault($"{subject}/{name}") is not { } path)
        {
            return TypedResults.NotFound();
        }

        var finished = path.Steps.FirstOrDefault(other => $"{other.Kind}" == step)?.Kind;
        if (LessonStep.FindAction(finished) is { } action)
        {
            var today = TimeText.ToStudyDay(time.GetUtcNow(), (await learner.GetState())?.Days);
            await planLog.RecordStep(await context.EnsureVisitor(visitors), today, action, path.Outline.Slug);
        }

        return TypedResults.LocalRedirect(FindNextUrl(path, finished) ?? "/progress");
    }

    private static string? FindNextUrl(TopicPath path, StepKind? finished)
    {
        if (finished is null or StepKind.Read)
        {
            return path.FindNext(isRead: finished is not null)?.Url;
        }

        // Answer has two questions, so it can follow itself.
        return path.OpenSteps.FirstOrDefault(step => step.Kind > finished || step.Kind == StepKind.Answer)?.Url;
    }
}
