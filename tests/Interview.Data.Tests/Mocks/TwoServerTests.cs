using Interview.Data.Live;
using Interview.Data.Mocks;
using Interview.Data.Tests.Databases;
using Interview.Mocks.Sessions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Interview.Data.Tests.Mocks;

/// <summary>Two people whose browsers reach different servers of the same database.</summary>
[Trait("Category", "External")]
public sealed class TwoServerTests(PostgreSqlDatabase database) : IClassFixture<PostgreSqlDatabase>
{
    [Fact]
    public async Task Each_server_hears_what_changes_on_the_other()
    {
        var state = await Round.WithPartner(database);
        await using var first = await database.Start();
        await using var second = await database.Start();
        await Listen(first);
        await Listen(second);

        await AssertNotified(follower: first, writer: second, state, "A cache");
        await AssertNotified(follower: second, writer: first, state, "A cache and a queue");
    }

    private static Task AssertNotified(ServiceProvider follower, ServiceProvider writer, Round state, string notes) =>
        Follower.AssertNotified(
            follower.GetRequiredService<MockSessions>(),
            state,
            () => writer.GetRequiredService<MockDocuments>().Write(
                state.Candidate, state.Id, MockDocument.Notes, notes, basedOn: null, Learner.Cancel));

    private static Task Listen(ServiceProvider server) =>
        server.GetServices<IHostedService>().OfType<PostgreSqlChangeListener>().Single().StartAsync(Learner.Cancel);
}
