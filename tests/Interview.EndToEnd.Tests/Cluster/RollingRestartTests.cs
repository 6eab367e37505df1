using System.Globalization;
using System.Net;
using Interview.Benchmarks.Circuits;
using Npgsql;

namespace Interview.EndToEnd.Tests.Cluster;

[Collection(nameof(Deployed))]
public sealed class RollingRestartTests(Site site) : IAsyncLifetime
{
    /// <summary>Small by default, for speed. Set <c>INTERVIEW_CIRCUITS=500</c> to test the documented load.</summary>
    private static readonly int Learners = int.Parse(
        Environment.GetEnvironmentVariable("INTERVIEW_CIRCUITS") ?? "20", CultureInfo.InvariantCulture);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => site.Start();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Every_answer_that_was_called_saved_is_there_after_both_nodes_restarted_under_load()
    {
        await using var crowd = new Crowd(site.Address, Learners);
        await crowd.AllSaveOnceMore();

        foreach (var node in site.Nodes)
        {
            await node.Stop();
            await crowd.AllSaveOnceMore();
            await node.Start();
        }

        await crowd.AllSaveOnceMore();
        await crowd.Stop();
        var stored = await site.Answers();
        Assert.All(crowd.Saved.CountBy(answer => answer), saved =>
            Assert.InRange(stored.GetValueOrDefault(saved.Key), saved.Value, int.MaxValue));
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{crowd.Saved.Count()} answers of {Learners} learners were called saved, and all are there. "
            + $"{crowd.Unacknowledged.Count()} more were sent when a connection ended.");
    }

    [Fact]
    public async Task A_node_that_stops_saves_what_it_was_sent_and_leaves_new_pages_to_the_other()
    {
        using var visitor = new Visitor(site.Address, IPAddress.Loopback);
        var page = await visitor.StartQuiz("exam", Cancel);
        await using var circuit = await Circuit.Open(page, visitor, "onchange", Cancel);
        var node = site.NodeOf("/_blazor/negotiate");
        var session = Guid.Parse(page.Address.Segments[^1]);

        await using var connection = await site.Database.OpenConnectionAsync(Cancel);
        await using var slow = await Lock(connection, session);
        var answer = circuit.Send(Learner.Pick, Cancel);
        await Until(async () => await IsWaiting());
        var stop = node.Stop();
        await Until(async () => await GetStatus(node.Address) == HttpStatusCode.ServiceUnavailable);

        // Starting the same quiz over would wait for the locked exam.
        var other = await visitor.Load("/quiz/replication", Cancel);
        var next = await visitor.StartQuiz(other, "exam", Cancel);
        await using (await Circuit.Open(next, visitor, "onchange", Cancel))
        {
            Assert.NotEqual(node, site.NodeOf("/_blazor/negotiate"));
        }

        await slow.RollbackAsync(Cancel);
        await stop;
        await node.Start();
        Assert.Equal(1, (await site.Answers())[(session, 0)]);
        await Task.WhenAny(answer); // its page may have been closed before it heard
    }

    /// <summary>Keeps answers of a session from being saved until the transaction ends.</summary>
    private static async Task<NpgsqlTransaction> Lock(NpgsqlConnection connection, Guid session)
    {
        var transaction = await connection.BeginTransactionAsync(Cancel);
        await using var items = new NpgsqlCommand(
            "SELECT 1 FROM session_items WHERE session_id = $1 FOR UPDATE", connection, transaction)
        {
            Parameters = { new() { Value = session } },
        };
        await items.ExecuteNonQueryAsync(Cancel);
        return transaction;
    }

    private async Task<bool> IsWaiting()
    {
        await using var locks = site.Database.CreateCommand("SELECT count(*) FROM pg_locks WHERE NOT granted");
        return (long)(await locks.ExecuteScalarAsync(Cancel))! > 0;
    }

    private static async Task<HttpStatusCode> GetStatus(Uri node)
    {
        using var client = new HttpClient { BaseAddress = node };
        using var answer = await client.GetAsync("/healthz/ready", Cancel);
        return answer.StatusCode;
    }

    private static async Task Until(Func<Task<bool>> condition)
    {
        using var timer = new PeriodicTimer(Pause);
        while (!await condition())
        {
            await timer.WaitForNextTickAsync(Cancel);
        }
    }
}
