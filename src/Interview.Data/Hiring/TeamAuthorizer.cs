using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Members;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring;

/// <summary>
/// The only way for members and API clients to access a team's data. Without permission, the result is the
/// same as for a nonexistent team: null or <see cref="Refusal.NotFound"/>.
/// </summary>
public sealed class TeamAuthorizer(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>Runs a read if the user has the given right; otherwise, returns null.</summary>
    /// <remarks>The constraint keeps out <see cref="Result{T}"/>, whose default value isn't a refusal.</remarks>
    internal Task<T?> Read<T>(
        Guid user, Guid teamId, TeamRight right, Func<TeamContext, Task<T>> read, CancellationToken cancel)
        where T : class? =>
        RunRead<T?>(user, teamId, right, read!, denied: null, cancel);

    /// <summary>Runs a read if the user has the given right; otherwise, returns null.</summary>
    internal Task<T?> Read<T>(
        Guid user, Guid teamId, TeamRight right, Func<TeamContext, Task<T?>> read, CancellationToken cancel)
        where T : struct =>
        RunRead(user, teamId, right, read, denied: null, cancel);

    /// <summary>Runs a read that can be refused, if the user has the given right.</summary>
    internal Task<Result<T>> ReadResult<T>(
        Guid user, Guid teamId, TeamRight right, Func<TeamContext, Task<Result<T>>> read, CancellationToken cancel)
        where T : notnull =>
        RunRead<Result<T>>(user, teamId, right, read, denied: new Refusal.NotFound(), cancel);

    /// <summary>Runs a command in a transaction, if the user has the given right.</summary>
    internal Task<Result<T>> Write<T>(
        Guid user, Guid teamId, TeamRight right, Func<TeamContext, Task<Result<T>>> write, CancellationToken cancel)
        where T : notnull =>
        RunWrite<Result<T>>(user, teamId, right, write, denied: new Refusal.NotFound(), cancel);

    /// <summary>Runs a command that has no value in a transaction, if the user has the given right.</summary>
    internal Task<Result<Done>> Write(
        Guid user, Guid teamId, TeamRight right, Func<TeamContext, Task<Result<Done>>> write, CancellationToken cancel)
        => Write<Done>(user, teamId, right, write, cancel);

    /// <summary>Runs a transaction if the user has the given right; otherwise, returns null.</summary>
    internal Task<T?> WriteOrNull<T>(
        Guid user, Guid teamId, TeamRight right, Func<TeamContext, Task<T>> write, CancellationToken cancel)
        where T : class? =>
        RunWrite<T?>(user, teamId, right, write!, denied: null, cancel);

    /// <summary>Returns a refusal that was found before authorization, but only to a user who has the right.</summary>
    internal Task<Refusal> Refuse(Guid user, Guid teamId, TeamRight right, Refusal refusal, CancellationToken cancel) =>
        RunRead(user, teamId, right, _ => Task.FromResult(refusal), denied: new Refusal.NotFound(), cancel);

    private async Task<T> RunRead<T>(
        Guid user, Guid teamId, TeamRight right, Func<TeamContext, Task<T>> read, T denied, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var context = await Authorize(db, user, teamId, right, cancel);
        if (context is null)
        {
            return denied;
        }

        return await read(context);
    }

    private Task<T> RunWrite<T>(
        Guid user, Guid teamId, TeamRight right, Func<TeamContext, Task<T>> write, T denied, CancellationToken cancel)
    {
        return transactions.Run(async db =>
        {
            var context = await Authorize(db, user, teamId, right, CancellationToken.None);
            if (context is null)
            {
                return denied;
            }

            return await write(context);
        }, cancel);
    }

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
