using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Members;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring;

/// <summary>
/// The only way for members and API clients to access a team's data. Without permission, the result is the
/// same as for a nonexistent team: null or <see cref="TeamOutcome.NotFound"/>.
/// </summary>
public sealed class TeamAuthorizer(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>Runs a read if the user has the given right; otherwise, returns the default value.</summary>
    internal async Task<T?> Read<T>(
        Guid user, Guid teamId, TeamRight right, Func<TeamContext, Task<T>> read, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var context = await Authorize(db, user, teamId, right, cancel);
        if (context is null)
        {
            return default;
        }

        return await read(context);
    }

    /// <summary>Runs a transaction if the user has the given right; otherwise, returns the default value.</summary>
    internal Task<T?> Write<T>(
        Guid user, Guid teamId, TeamRight right, Func<TeamContext, Task<T>> write, CancellationToken cancel) =>
        transactions.Run<T?>(async db =>
        {
            var context = await Authorize(db, user, teamId, right, CancellationToken.None);
            if (context is null)
            {
                return default;
            }

            return await write(context);
        }, cancel);

    /// <summary>Returns a refusal that was found before authorization, but only to a user who has the right.</summary>
    internal Task<TeamOutcome> Refuse(
        Guid user, Guid teamId, TeamRight right, TeamOutcome refusal, CancellationToken cancel) =>
        Read(user, teamId, right, _ => Task.FromResult(refusal), cancel);

    private async Task<TeamContext?> Authorize(
        InterviewDb db, Guid user, Guid teamId, TeamRight right, CancellationToken cancel)
    {
        var member = await db.Members
            .SingleOrDefaultAsync(row => row.TeamId == teamId && row.UserId == user, cancel);

        // For an API client, "user" is the ID of its key.
        var role = member?.Role ?? await FindKeyRole(db, user, teamId, right, cancel);
        if (role is { } grantedRole && grantedRole.Allows(right))
        {
            return new TeamContext(db, user, teamId, grantedRole, time.GetNow())
            {
                VisibleAssessments = ViewerAccess.GetVisibleIds(member),
            };
        }

        return null;
    }

    private static async Task<TeamRole?> FindKeyRole(
        InterviewDb db, Guid key, Guid teamId, TeamRight right, CancellationToken cancel)
    {
        // A revoked key keeps its row, but has no hash.
        var scopes = await db.ApiKeys
            .Where(row => row.Id == key && row.TeamId == teamId && row.KeyHash != null)
            .Select(row => (ApiScopes?)row.Scopes)
            .SingleOrDefaultAsync(cancel);
        return scopes?.RoleFor(right);
    }
}
