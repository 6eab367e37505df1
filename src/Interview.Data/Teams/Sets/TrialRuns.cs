using Interview.Data.Learning;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Sets;

/// <summary>The sessions in which members take a question set as a candidate would.</summary>
public static class TrialRuns
{
    /// <summary>Begins the name of these sessions, which stands in the place of a quiz's slug.</summary>
    public const string Slug = "set";

    /// <summary>The name of the sessions that try a set.</summary>
    public static string QuizOf(Guid organization, Guid set) => $"{GetSlugPrefix(organization)}{set:n}";

    /// <summary>Whether a session with this quiz name tries a set.</summary>
    public static bool IsTrial(string quiz) => quiz.StartsWith($"{Slug}-", StringComparison.Ordinal);

    /// <summary>The organization whose set a session with this quiz name tries, or null.</summary>
    public static Guid? FindOrganization(string quiz) =>
        quiz.Split('-') is [Slug, var organization, _] && Guid.TryParse(organization, out var id) ? id : null;

    /// <summary>Deletes a person's runs of an organization's sets, which can show its own questions.</summary>
    internal static async Task Delete(InterviewDb db, Guid organization, Guid user)
    {
        var start = GetSlugPrefix(organization);
        var runs = db.Sessions.Where(row => row.UserId == user && row.Quiz.StartsWith(start));
        foreach (var run in await runs.Select(row => row.Id).ToListAsync())
        {
            await AnswerRevision.Update(db, user);
            await db.LockSession(run);
            await db.Attempts.Where(row => row.SessionId == run).ExecuteDeleteAsync();
            await db.SessionItems.Where(row => row.SessionId == run).ExecuteDeleteAsync();
            await db.Sessions.Where(row => row.Id == run).ExecuteDeleteAsync();
        }
    }

    private static string GetSlugPrefix(Guid organization) => $"{Slug}-{organization:n}-";
}
