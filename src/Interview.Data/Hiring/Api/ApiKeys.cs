using Interview.Data.Deletions;
using Interview.Data.Hiring.Members;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Api;

/// <summary>Creates, validates, and revokes teams' API keys.</summary>
public sealed class ApiKeys(TeamAuthorizer authorizer, IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>The maximum length of a key's name, in characters.</summary>
    public const int MaxNameLength = 100;

    /// <summary>The maximum number of active keys per team.</summary>
    public const int MaxKeys = 20;

    /// <summary>The prefix that lets secret scanners recognize a leaked key.</summary>
    private const string Prefix = "interview_";

    private const ApiScopes AllScopes = ApiScopes.ReadSets | ApiScopes.ManageCandidates | ApiScopes.ReadResults;

    /// <summary>Creates an API key.</summary>
    /// <returns>The secret key, which is returned only once.</returns>
    public Task<Result<string>> Create(
        Guid user, Guid teamId, string name, ApiScopes scopes, CancellationToken cancel = default) =>
        authorizer.Write<string>(user, teamId, TeamRight.Manage, async context =>
        {
            if (string.IsNullOrWhiteSpace(name) || name.Length > MaxNameLength)
            {
                return new TeamRefusal.InvalidKeyName(MaxNameLength);
            }

            var hasUnknownScopes = (scopes & ~AllScopes) != ApiScopes.None;
            if (scopes == ApiScopes.None || hasUnknownScopes)
            {
                return new TeamRefusal.InvalidScopes();
            }

            var key = Generate();
            var added = await Add(context, name.Trim(), scopes, key);
            return added.Map(_ => key);
        }, cancel);

    /// <summary>Lists a team's active API keys, oldest first.</summary>
    public Task<IReadOnlyList<ApiKey>?> ListForTeam(Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<ApiKey>>(user, teamId, TeamRight.Manage, async context =>
        {
            var rows = await QueryActive(context).OrderBy(row => row.Id).ToListAsync(cancel);
            var creators = await CreatorLookup.Load(context, cancel);
            return rows.ConvertAll(
                row => new ApiKey(row.Id, row.Name, row.Scopes, row.CreatedAt, creators.GetCreator(row.Id)));
        }, cancel);

    /// <summary>Revokes an API key.</summary>
    public Task<Result<Done>> Withdraw(Guid user, Guid teamId, Guid key, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, context => Withdraw(context, key), cancel);

    /// <summary>Returns the caller for an API key, or null if the key is unknown, revoked, or suspended.</summary>
    public async Task<ApiCaller?> Find(string key, CancellationToken cancel = default)
    {
        var hash = LinkKey.Hash(key);
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var suspended = SuspendedKeys.QueryCreationEntries(db);
        return await db.ApiKeys
            .Where(row => row.KeyHash == hash)
            .Where(row => !suspended.Any(
                entry => entry.TeamId == row.TeamId && entry.Subject == row.Id))
            .Select(row => new ApiCaller(row.Id, row.TeamId, row.Scopes))
            .SingleOrDefaultAsync(cancel);
    }

    /// <summary>Generates a unique key.</summary>
    internal static string Generate() => Prefix + LinkKey.Generate();

    /// <summary>Stores a key and returns its ID.</summary>
    internal static async Task<Result<Guid>> Add(TeamContext context, string name, ApiScopes scopes, string key)
    {
        if (await QueryActive(context).CountAsync() >= MaxKeys)
        {
            return new TeamRefusal.TooManyKeys(MaxKeys);
        }

        var row = new ApiKeyRow
        {
            Id = Guid.CreateVersion7(context.Now),
            TeamId = context.TeamId,
            Name = name,
            Scopes = scopes,
            KeyHash = LinkKey.Hash(key),
            CreatedAt = context.Now,
        };
        context.Db.ApiKeys.Add(row);
        await context.WriteAuditEntry(TeamAction.CreatedKey, row.Id, row.Name);
        return row.Id;
    }

    /// <summary>Revokes a key, and stops callbacks to any applicant tracking system that uses it.</summary>
    internal static async Task<Result<Done>> Withdraw(TeamContext context, Guid key)
    {
        var keyQuery = QueryActive(context).Where(row => row.Id == key);
        var name = await keyQuery.Select(row => row.Name).SingleOrDefaultAsync();
        if (name is null)
        {
            return new Refusal.NotFound();
        }

        await keyQuery.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.KeyHash, (string?)null));
        await context.Db.Webhooks.Where(row => row.Id == key).ExecuteDeleteAsync();
        await DeletionLog.Add(context.Db, DeletionKind.ApiKey, key, context.Now);
        await context.WriteAuditEntry(TeamAction.WithdrewKey, key, name);
        return new Done();
    }

    internal static IQueryable<ApiKeyRow> QueryActive(TeamContext context) =>
        context.Db.ApiKeys.Where(row => row.TeamId == context.TeamId && row.KeyHash != null);
}
