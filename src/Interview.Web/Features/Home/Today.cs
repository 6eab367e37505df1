using Interview.Data.Learning;
using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Web.Components.Kit;
using Interview.Web.Features.Plans;
using Interview.Web.Features.Practice;
using Interview.Web.Features.Quiz;

namespace Interview.Web.Features.Home;

/// <summary>What is there to do for somebody who comes back.</summary>
/// <param name="Latest">The session that they started last and can continue, or null.</param>
/// <param name="Plan">The plan that they follow, or null.</param>
/// <param name="DueReviews">How many questions are due for review.</param>
/// <param name="Settings">What they have chosen.</param>
public sealed record Today(Session? Latest, PlanProgress? Plan, int DueReviews, LearnerSettings Settings)
{
    /// <summary>The day of the plan that is due today, or null.</summary>
    public PlanDay? PlannedDay => Plan is { Next: { } next } && next.Date == Plan.Today ? next : null;

    /// <summary>What continues the latest session, by name, such as <c>Continue practice, 1 of 10</c>.</summary>
    public static string ContinueText(Session latest)
    {
        var name = latest.Quiz is PracticeSessions.Slug or FreshExam.Slug
            ? Titles.Within(latest.Title)
            : $"“{latest.Title}”";
        return $"Continue {name}, {latest.Position + 1} of {latest.Wishes?.Length ?? latest.Items.Length}";
    }
}

/// <summary>Reads what there is to do today.</summary>
internal sealed class TodayReader(
    QuizSessions sessions, CurrentPlan plans, Learners learners, Coach coach, TimeProvider time)
{
    /// <summary>What there is to do; null for somebody who has done nothing yet.</summary>
    public async Task<Today?> Of(Guid user)
    {
        var latest = await sessions.LatestRunning(user) is { } running ? await sessions.Find(user, running.Id) : null;
        var plan = await plans.Of(user, VisitorLocale.TimeZone);
        var learner = await learners.Read(user);
        if (latest is null && plan is null && learner.Answers.Count == 0)
        {
            return null;
        }

        var due = await coach.DueReviews(user, learner.Record, time.GetUtcNow());
        return new Today(latest, plan, due, learner.Settings);
    }
}
