using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Mocks.Rounds;
using Interview.Questions;
using Interview.Web.Study.History;

namespace Interview.Web.Study.Results;

/// <summary>Loads what a complete sitting's score is compared with.</summary>
internal sealed class ScoreComparer(QuestionBank bank, QuizSessions sessions, SavedSettings settings)
{
    public async Task<ScoreComparison> Compare(Guid user, SessionResult result)
    {
        var previous = await FindPrevious(user, result.Session);
        var seenIds = await sessions.ListSeenBefore(user, result.Session);
        var learnerSettings = await settings.Get(user);
        return new ScoreComparison(result, previous, seenIds, learnerSettings.Level ?? InterviewLevel.Senior);
    }

    private async Task<SessionResult?> FindPrevious(Guid user, Session session)
    {
        var sittings = await CompleteRuns.List(sessions, bank, user, session.Quiz);
        var current = sittings.FirstOrDefault(run => run.Id == session.Id);
        if (current is null)
        {
            return null;
        }

        var earlier = sittings
            .Where(run => run.FinishedAt < current.FinishedAt && CompleteRuns.AreComparable(run, current))
            .MaxBy(run => run.FinishedAt);
        if (earlier is null)
        {
            return null;
        }

        var previous = await sessions.Find(user, earlier.Id);
        return previous is null ? null : new SessionResult(previous);
    }
}
