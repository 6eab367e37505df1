using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Programs;

/// <summary>The state of a program's queue, of the threads that read it, and of the broker.</summary>
/// <param name="Committed">The IDs of the committed rows, in commit order.</param>
/// <param name="LastId">The last ID that was assigned. A rollback doesn't reuse it.</param>
/// <param name="Clients">The state of each thread.</param>
public sealed record BrokerState(Sequence<long> Committed, long LastId, Sequence<QueueClient> Clients)
{
    /// <summary>The values that a program with a queue can use in its invariant.</summary>
    public static readonly ImmutableArray<string> Metrics = ["published", "duplicates", "reordered"];

    /// <summary>What the broker has received, in order.</summary>
    public Sequence<long> Published { get; private init; }

    public static BrokerState Create(int events, int threads) => new(
        [.. Enumerable.Range(1, events).Select(id => (long)id)], events, Sequence.Repeat(threads, new QueueClient()));

    internal long GetMetric(string name)
    {
        var distinct = Published.Distinct().ToList();
        return name switch
        {
            "published" => distinct.Count,
            "duplicates" => Published.Count - distinct.Count,
            _ => CountReordered(distinct),
        };
    }

    /// <summary>Returns the next state, and the IDs of the events that the statement affects.</summary>
    internal (BrokerState Queue, Sequence<long> Ids) Execute(int thread, QueueStatement statement)
    {
        var client = Clients[thread];
        return statement switch
        {
            AppendEvent => Append(),
            ClaimEvents claim => Claim((int)claim.Limit),
            PollEvents poll => TakeBatch([.. Poll(client, poll.Mode)]),
            DeleteEvents =>
                (With(thread, client with { Deleted = [.. client.Deleted, .. client.Batch] }), client.Batch),
            PublishEvents => (this with { Published = [.. Published, .. client.Batch] }, client.Batch),
        };

        (BrokerState, Sequence<long>) Append()
        {
            var id = LastId + 1;
            return (With(thread, client with { Inserted = client.Inserted.Add(id) }) with { LastId = id }, [id]);
        }

        (BrokerState, Sequence<long>) Claim(int limit)
        {
            var locked = Clients.Where((_, other) => other != thread).SelectMany(other => other.Locked);
            Sequence<long> claimed = [.. ListVisible(client).Except(locked).Take(limit)];
            return (With(thread, client with { Batch = claimed, Locked = [.. client.Locked, .. claimed] }), claimed);
        }

        (BrokerState, Sequence<long>) TakeBatch(Sequence<long> found) =>
            (With(thread, client with { Batch = found, Polled = [.. client.Polled, .. found] }), found);
    }

    internal BrokerState Commit(int thread) => RollBack(thread) with
    {
        Committed = [.. Committed.Concat(Clients[thread].Inserted).Except(Clients[thread].Deleted)],
    };

    internal BrokerState RollBack(int thread) =>
        With(thread, Clients[thread] with { Inserted = [], Locked = [], Deleted = [] });

    /// <summary>A relay records its position before its next poll, so a restart repeats only the last batch.</summary>
    internal BrokerState Restart(int thread) =>
        With(thread, new QueueClient { Polled = [.. Clients[thread].Polled.Except(Clients[thread].Batch)] });

    internal void AddTo(Fingerprint digest)
    {
        digest.Add(Committed).Add(LastId).Add(Published);
        foreach (var client in Clients)
        {
            digest.Add(client.Inserted).Add(client.Locked).Add(client.Deleted).Add(client.Batch).Add(client.Polled);
        }
    }

    /// <summary>Counts the IDs that come after a higher ID.</summary>
    private static int CountReordered(List<long> ids) =>
        ids.Where((id, index) => ids.Take(index).Any(earlier => earlier > id)).Count();

    private BrokerState With(int thread, QueueClient client) => this with { Clients = Clients.With(thread, client) };

    private IEnumerable<long> ListVisible(QueueClient client) =>
        Committed.Concat(client.Inserted).Except(client.Deleted).Order();

    private IEnumerable<long> Poll(QueueClient client, PollMode mode)
    {
        var newer = ListVisible(client).Where(id => id > client.Polled.Items.LastOrDefault());
        var uncommitted = Clients.SelectMany(other => other.Inserted);
        return mode switch
        {
            PollMode.Log => Committed.Skip(client.Polled.Count),
            PollMode.Horizon => newer.Where(id => uncommitted.All(open => id < open)),
            _ => newer,
        };
    }
}

/// <summary>The events that a thread's open transaction has touched, and those in its memory.</summary>
public sealed record QueueClient
{
    public Sequence<long> Inserted { get; init; }

    public Sequence<long> Locked { get; init; }

    public Sequence<long> Deleted { get; init; }

    /// <summary>The result of its last claim or poll.</summary>
    public Sequence<long> Batch { get; init; }

    /// <summary>The results of all of its polls.</summary>
    public Sequence<long> Polled { get; init; }
}
