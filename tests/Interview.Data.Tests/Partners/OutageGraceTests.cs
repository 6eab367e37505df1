using Interview.Data.Outages;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Partners;

public sealed class OutageGraceTests(SqliteDatabase database) : IClassFixture<SqliteDatabase>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_silence_after_an_outage_counts_as_disconnected()
    {
        await using var club = await Club.Open(database);
        var (ana, ben, match) = await club.Pair();
        club.AdvanceTo(Club.Evening);
        await club.Start(ana, ben, match);

        club.GetService<DatabaseStatus>().MarkDown("Connection refused");
        club.AdvanceTo(Club.Evening, minutes: 5);
        club.GetService<DatabaseStatus>().MarkUp();

        Assert.True((await club.View(ben, match)).IsPartnerHere);
        await club.Rooms.RecordHeartbeat(ben, match, Cancel);
        Assert.Null((await club.View(ben, match)).TakeoverAt);

        club.AdvanceTo(Club.Evening, minutes: 7);
        await club.Rooms.RecordHeartbeat(ben, match, Cancel);
        Assert.NotNull((await club.View(ben, match)).TakeoverAt);
    }
}
