using Interview.Data.Operating;
using Interview.Data.Tests.Databases;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Startup;

public sealed class WriteAheadLogTests(SqliteDatabase database) : IClassFixture<SqliteDatabase>
{
    private const long Megabyte = 1024 * 1024;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private long LogBytes => new FileInfo($"{database.File}-wal").Length;

    [Fact]
    public async Task A_log_that_has_grown_shrinks_without_a_restart()
    {
        await database.Transactions.Run(
            db => db.Database.ExecuteSqlRawAsync("CREATE TABLE large AS SELECT zeroblob(50000000)", Cancel), Cancel);
        Assert.InRange(LogBytes, 45 * Megabyte, 55 * Megabyte);

        await database.Visitors.Create(Cancel);

        Assert.InRange(LogBytes, 1, 40 * Megabyte);
    }

    [Fact]
    public async Task The_size_that_an_operator_sees_includes_the_log()
    {
        await database.Visitors.Create(Cancel);

        var statistics = await database.Services.GetRequiredService<OperatingData>().Read(Cancel);

        Assert.Equal(new FileInfo(database.File).Length + LogBytes, statistics.Bytes);
    }
}
