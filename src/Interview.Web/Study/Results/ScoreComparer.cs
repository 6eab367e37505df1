using Interview.Data.Sessions;
using Interview.Practice.Scoring;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Results;

/// <summary>Loads what a complete sitting's score is compared with.</summary>
internal sealed class ScoreComparer(QuizSessions sessions)
{
    /// <summary>Returns null unless the session is a complete sitting of a quiz or an exam.</summary>
    public async Task<ScoreComparison?> Compare(DailyPlan day, Session session)
    {
        var newestFirst = day.AnswerScores.CompleteSittings.SkipWhile(row => row.Sitting!.Id != session.Id).ToList();
        if (newestFirst is not [var current, .. var earlier])
        {
            return null;
        }

        var previous = await FindSession(day, earlier.Find(current.IsComparableWith));
        return new ScoreComparison(
            current, session, previous is null ? null : new SessionResult(previous), day.Learner.Settings.Level);
    }

    /// <summary>Compares the latest complete sitting, or returns null if there's none.</summary>
    /// <param name="quiz">The slug of the only quiz to consider, or null for all.</param>
    public async Task<ScoreComparison?> CompareLatest(DailyPlan day, string? quiz = null)
    {
        var latest = day.AnswerScores.CompleteSittings.FirstOrDefault(row => quiz is null || row.Sitting!.Quiz == quiz);
        return await FindSession(day, latest) is { } session ? await Compare(day, session) : null;
    }

    public async Task<ScoreComparison?> Compare(DailyPlan day, ScoreRow row) =>
        await FindSession(day, row) is { } session ? await Compare(day, session) : null;

    private async Task<Session?> FindSession(DailyPlan day, ScoreRow? row) =>
        row?.Sitting is { } sitting ? await sessions.Find(day.User, sitting.Id) : null;
}
