using System.Text.RegularExpressions;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Drafts;

/// <summary>Finds what a draft is about. A draft's name starts with its page's path, which has the IDs.</summary>
/// <remarks>
/// Each subject stays locked until the transaction ends, and is deleted before its drafts are. So a draft that's
/// written during a deletion is either refused or deleted.
/// </remarks>
internal static partial class DraftSubjects
{
    /// <summary>Locks a draft's subjects. Returns false if one was deleted, or if the user has left its team.</summary>
    public static async Task<bool> TryLock(InterviewDb db, Guid user, string name)
    {
        foreach (var match in Subject().Matches(name).ToList())
        {
            if (!await TryLock(db, user, match.Groups["kind"].Value, Guid.Parse(match.Groups["id"].Value)))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>An update takes the row's lock even if it changes nothing.</summary>
    private static async Task<bool> TryLock(InterviewDb db, Guid user, string kind, Guid id)
    {
        switch (kind)
        {
            case "teams":
                return await db.Members.Where(row => row.TeamId == id && row.UserId == user)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Role, row => row.Role)) > 0;
            case "candidates":
                return await InvitationStore.Lock(db.Candidates.Where(row => row.Id == id)) > 0;
            case "interviews":
                return await db.LiveInterviews.Where(row => row.Id == id)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Version, row => row.Version)) > 0;
            case "sessions":
                await MockSessionStore.Lock(db, id);
                return await db.MockSessions.AnyAsync(row => row.Id == id);
            default:
                await db.LockSession(id);
                return await db.Sessions.AnyAsync(row => row.Id == id);
        }
    }

    /// <summary>Matches an ID in a team's or a mock's path, or the attempt that a grading form is named for.</summary>
    [GeneratedRegex(
        """
        ( ^/(?<kind>teams)
        | (?<=^/teams/[^/]+)/(?<kind>interviews)
        | (?<=^/teams/.+)/(?<kind>candidates)
        | ^/mock/(?<kind>sessions)
        ) /(?<id>[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})
        | (?<=^/teams/.+)\#(?<id>[0-9a-f]{32})-[0-9]+$
        """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex Subject();
}
