using Interview.Data.Hiring.Sets;
using Interview.Data.Sessions;
using Interview.Web.Study.Plans;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Results;

/// <summary>Where a finished session leads, after its mistakes are reviewed.</summary>
internal sealed record NextStep(string Url, string Text)
{
    /// <summary>A quiz or an exam leads to the study plan. Other sessions lead back to where they started.</summary>
    public static NextStep Find(Session session, DailyPlan? day)
    {
        if (session.Wishes is not null || TrialRuns.IsTrial(session.Quiz))
        {
            var origin = SessionLinks.GetOrigin(session);
            return new NextStep(origin.Url, origin.Text);
        }

        return day is { HasSchedule: true }
            ? new NextStep("/", "Go to today's plan")
            : new NextStep(InterviewPlans.Url, "Make a study plan");
    }
}
