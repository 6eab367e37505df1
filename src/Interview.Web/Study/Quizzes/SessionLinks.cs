using Interview.Data.Hiring.Sets;
using Interview.Data.Sessions;
using Interview.Web.Study.Plans;

namespace Interview.Web.Study.Quizzes;

/// <summary>The URLs of the pages around a session.</summary>
internal static class SessionLinks
{
    /// <summary>What a session has instead of a quiz's slug, if a plan started it in data format 2.</summary>
    private const string PlanSlug = "plan";

    public static string GetResultUrl(string quiz, Guid session) => $"/quiz/{quiz}/{session}/result";

    /// <summary>Gets the URL of a finished session's review.</summary>
    /// <param name="number">The one-based number of the question to open, or null for the first one.</param>
    /// <param name="showsAll">Whether to step through all questions instead of only the mistakes.</param>
    public static string GetReviewUrl(string quiz, Guid session, int? number = null, bool showsAll = false)
    {
        var path = $"/quiz/{quiz}/{session}/review/{number}".TrimEnd('/');
        return showsAll ? $"{path}?show=all" : path;
    }

    /// <summary>Gets the page that a session was started from, and the text of a link back to it.</summary>
    public static (string Url, string Text) GetOrigin(Session session) => session switch
    {
        { Wishes.ReturnUrl: { } url } => (url, "Keep practicing"),
        { Wishes.Questions.IsEmpty: false } => ("/", "Back to Today"),
        { Quiz: PracticeSessions.Slug } => ("/practice", "Keep practicing"),
        { Quiz: PlanSlug } => (InterviewPlans.Url, "Back to your plan"),
        { Quiz: var slug } when TrialRuns.IsTrial(slug) => ($"/quiz/{slug}", "Back to the question set"),
        _ => ($"/quiz/{session.Quiz}", "Back to the quiz"),
    };
}
