using Interview.Data.Learning;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets;

/// <summary>The sessions in which members take a question set as a candidate would.</summary>
public static class TrialRuns
{
    /// <summary>The prefix of the quiz slug stored for trial runs.</summary>
    public const string Slug = "set";

    /// <summary>Returns the quiz slug for trial runs of a question set.</summary>
    public static string GetQuizSlug(Guid teamId, Guid set) => $"{GetSlugPrefix(teamId)}{set:n}";

    /// <summary>Determines whether a quiz slug identifies a trial run of a question set.</summary>
    public static bool IsTrial(string quiz) => quiz.StartsWith($"{Slug}-", StringComparison.Ordinal);

    /// <summary>Returns the team ID in a trial run's quiz slug, or null for any other slug.</summary>
    public static Guid? FindTeam(string quiz) =>
        quiz.Split('-') is [Slug, var teamName, _] && Guid.TryParse(teamName, out var id) ? id : null;

    /// <summary>Deletes a person's runs of a team's sets, which can show its own questions.</summary>
    internal static async Task Delete(InterviewDb db, Guid teamId, Guid user)
    {
        var slugPrefix = GetSlugPrefix(teamId);
        var runs = db.Sessions.Where(row => row.UserId == user && row.Quiz.StartsWith(slugPrefix));
        var ids = await runs.Select(row => row.Id).ToListAsync();
        foreach (var run in ids)
        {
            await db.LockSession(run);
            await db.Attempts.Where(row => row.SessionId == run).ExecuteDeleteAsync();
            await db.SessionItems.Where(row => row.SessionId == run).ExecuteDeleteAsync();
            await db.Sessions.Where(row => row.Id == run).ExecuteDeleteAsync();
        }

        // An answer also locks its session before its learner, so this order avoids deadlocks.
        if (ids.Count > 0)
        {
            await AnswerRevision.Update(db, user);
        }
    }

    private static string GetSlugPrefix(Guid teamId) => $"{Slug}-{teamId:n}-";
}
