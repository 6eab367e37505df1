using Interview.Data.Visitors;
using Interview.Practice.Coaching;
using Interview.Web.Library.Topics;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Topics;

/// <summary>Takes the current visitor from one of a topic's steps to the next, outside a day.</summary>
internal sealed class TopicNavigator(
    VisitorTopics topics, PlanLogWriter planLog, CurrentLearner learner, VisitorAccounts visitors, TimeProvider time)
    : ITopicNavigator
{
    public async Task<string> Continue(string topic, StepKind? step, HttpContext context)
    {
        var path = (await topics.Paths)[topic];
        var finished = path.Steps.FirstOrDefault(other => other.Kind == step)?.Kind;
        if (FindAction(finished) is { } action)
        {
            var today = TimeText.ToStudyDay(time.GetUtcNow(), (await learner.GetState())?.Days);
            await planLog.RecordStep(await context.EnsureVisitor(visitors), today, action, topic);
        }

        return FindNextUrl(path, finished) ?? "/progress";
    }

    /// <summary>Explain has this button only on the screen with the 30-second answer and the fix.</summary>
    private static StudyActionKind? FindAction(StepKind? finished) => finished switch
    {
        StepKind.Read or StepKind.Explain => StudyActionKind.Read,
        StepKind.Break => StudyActionKind.Broke,
        _ => null,
    };

    private static string? FindNextUrl(TopicPath path, StepKind? finished)
    {
        if (finished == StepKind.Explain)
        {
            return path.Steps.FirstOrDefault(step => step.Kind == StepKind.Answer)?.Url;
        }

        if (finished is null or StepKind.Read)
        {
            return path.FindNext(isRead: finished is not null)?.Url;
        }

        // Answer has two questions, so it can follow itself.
        return path.OpenSteps.FirstOrDefault(step => step.Kind > finished || step.Kind == StepKind.Answer)?.Url;
    }
}
