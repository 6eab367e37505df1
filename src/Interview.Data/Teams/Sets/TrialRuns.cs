using Interview.Data.Learning;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Sets;

/// <summary>The sessions in which members take a question set as a candidate would.</summary>
public static class TrialRuns
{
    /// <summary>The prefix of the quiz slug stored for trial runs.</summary>
    public const string Slug = "set";

    /// <summary>Returns the quiz slug for trial runs of a question set.</summary>
    public static string GetQuizSlug(Guid organization, Guid set) => $"{GetSlugPrefix(organization)}{set:n}";

    /// <summary>Determines whether a quiz slug identifies a trial run of a question set.</summary>
    public static bool IsTrial(string quiz) => quiz.StartsWith($"{Slug}-", StringComparison.Ordinal);

    /// <summary>Returns the organization ID in a trial run's quiz slug, or null for any other slug.</summary>
    public static Guid? FindOrganization(string quiz) =>
        quiz.Split('-') is [Slug, var organization, _] && Guid.TryParse(organization, out var id) ? id : null;

    /// <summary>Deletes a person's runs of an organization's sets, which can show its own questions.</summary>
    internal static async Task Delete(InterviewDb db, Guid organization, Guid user)
    {
        var slugPrefix = GetSlugPrefix(organization);
        var runs = db.Sessions.Where(row => row.UserId == user && row.Quiz.StartsWith(slugPrefix));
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
