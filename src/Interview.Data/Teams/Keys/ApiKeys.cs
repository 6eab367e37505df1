using Interview.Data.Model;
using Interview.Data.Teams.Members;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Keys;

/// <summary>The keys by which other programs work for organizations.</summary>
public sealed class ApiKeys
{
    /// <summary>The longest name, in characters.</summary>
    public const int NameMost = 100;

    /// <summary>How many keys of an organization can work at the same time.</summary>
    public const int Most = 20;

    /// <summary>Lets programs that look for leaked secrets recognize a key.</summary>
    private const string Prefix = "interview_";

    private const ApiScopes All = ApiScopes.ReadSets | ApiScopes.ManageCandidates | ApiScopes.ReadResults;

    private readonly TeamDoor _door;
    private readonly IDbContextFactory<InterviewDb> _contexts;

    internal ApiKeys(TeamDoor door, IDbContextFactory<InterviewDb> contexts)
    {
        (_door, _contexts) = (door, contexts);
    }

    /// <summary>Creates a key; null without a good name or any scope, or where there are too many.</summary>
    /// <returns>The key, which is told only here.</returns>
    public Task<string?> Create(
        Guid user, Guid organization, string name, ApiScopes scopes, CancellationToken cancel = default) =>
        _door.Write(user, organization, TeamRight.Manage, async work =>
        {
            if (string.IsNullOrWhiteSpace(name)
                || name.Length > NameMost
                || scopes == ApiScopes.None
                || (scopes & ~All) != ApiScopes.None
                || await Working(work).CountAsync() >= Most)
            {
                return null;
            }

            var key = Prefix + LinkKey.New();
            var row = new ApiKeyRow
            {
                Id = Guid.CreateVersion7(work.Now),
                OrganizationId = organization,
                Name = name.Trim(),
                Scopes = scopes,
                KeyHash = LinkKey.HashOf(key),
                CreatedAt = work.Now,
            };
            work.Db.ApiKeys.Add(row);
            await work.Done(TeamAct.CreatedKey, row.Id, row.Name);
            return key;
        }, cancel);

    /// <summary>The keys that work, the oldest first.</summary>
    public Task<IReadOnlyList<ApiKey>?> Of(Guid user, Guid organization, CancellationToken cancel = default) =>
        _door.Read<IReadOnlyList<ApiKey>>(user, organization, TeamRight.Manage, async work =>
        {
            var rows = await Working(work).OrderBy(row => row.Id).ToListAsync(cancel);
            var makers = await Makers.Read(work, cancel);
            return rows.ConvertAll(row => new ApiKey(row.Id, row.Name, row.Scopes, row.CreatedAt, makers.Of(row.Id)));
        }, cancel);

    /// <summary>Withdraws a key: from now on it opens nothing.</summary>
    public Task<bool> Withdraw(Guid user, Guid organization, Guid key, CancellationToken cancel = default) =>
        _door.Write(user, organization, TeamRight.Manage, work => Withdraw(work, key), cancel);

    /// <summary>Who shows a key; null where it does not work (any more).</summary>
    public async Task<ApiCaller?> Find(string key, CancellationToken cancel = default)
    {
        var hash = LinkKey.HashOf(key);
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await db.ApiKeys
            .Where(row => row.KeyHash == hash)
            .Select(row => new ApiCaller(row.Id, row.OrganizationId, row.Scopes))
            .SingleOrDefaultAsync(cancel);
    }

    internal static async Task<bool> Withdraw(TeamWork work, Guid key) =>
        await Working(work)
            .Where(row => row.Id == key)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.KeyHash, (string?)null)) == 1
        && await work.Done(TeamAct.WithdrewKey, key);

    internal static IQueryable<ApiKeyRow> Working(TeamWork work) =>
        work.Db.ApiKeys.Where(row => row.OrganizationId == work.Organization && row.KeyHash != null);
}
