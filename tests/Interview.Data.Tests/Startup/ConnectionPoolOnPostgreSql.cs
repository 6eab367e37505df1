using System.Data;
using Interview.Data.Tests.Databases;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Startup;

public sealed class ConnectionPoolOnPostgreSql(PostgreSqlDatabase database) : IClassFixture<PostgreSqlDatabase>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Services read and then write. If they held the first connection, a burst would deadlock.</summary>
    [Fact]
    public async Task A_reused_context_returns_its_connection_after_each_query()
    {
        // Startup and this call both open the connection of the pool's only context explicitly.
        await database.Log.ListForUser(Guid.NewGuid(), Cancel);
        await using var db = database.Context();

        await db.Users.CountAsync(Cancel);

        Assert.Equal(ConnectionState.Closed, db.Database.GetDbConnection().State);
    }
}
