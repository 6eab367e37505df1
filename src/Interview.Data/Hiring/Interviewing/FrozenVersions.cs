using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>The earlier versions of a frozen interview's documents, which only their author can download.</summary>
internal sealed record FrozenVersions(Guid Author, List<MockVersionRow> Rows)
{
    public static IQueryable<FrozenVersions> Query(InterviewDb db, Guid user) =>
        QueryMentions(db, user).Select(row => Read(row.FrozenReport!, user));

    /// <summary>Gives a user's versions to an account, or deletes them if there's none.</summary>
    public static async Task ReplaceAuthor(InterviewDb db, Guid user, Guid? account)
    {
        foreach (var interview in await QueryMentions(db, user).ToListAsync())
        {
            var result = FrozenResult.Deserialize(interview.FrozenReport!);
            if (result.Versions?.Author == user)
            {
                var versions = account is { } author ? result.Versions with { Author = author } : null;
                await FrozenInterviews.Save(db, interview.Id, result with { Versions = versions });
            }
        }
    }

    /// <summary>Typed text can also contain an ID, so callers compare the author.</summary>
    private static IQueryable<LiveInterviewRow> QueryMentions(InterviewDb db, Guid user)
    {
        var id = user.ToString();
        return FrozenInterviews.Query(db).Where(row => row.FrozenReport!.Contains(id));
    }

    private static FrozenVersions Read(string json, Guid user) =>
        FrozenResult.Deserialize(json).Versions is { } versions && versions.Author == user ? versions : new(user, []);
}
