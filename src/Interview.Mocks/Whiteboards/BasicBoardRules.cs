using Interview.Questions.Scripts;

namespace Interview.Mocks.Whiteboards;

/// <summary>The questions that a drawing raises at every level, most serious first.</summary>
internal static class BasicBoardRules
{
    private static readonly Phrases Connections = new("websocket", "web socket", "ws", "connections");

    public static BoardRule[] All { get; } =
    [
        new("loose-box",
            d => d.Boxes.Where(box => d.Boxes.Length > 1 && !d.GetCallees(box).Any() && !d.GetCallers(box).Any())
                .Select(box => new[] { box }),
            "What's {0} connected to?",
            "How does anything get to {0}?",
            "Who calls it first?",
            "call, send, write, read, connect, talk, arrow") { IsFlaw = true },
        new("no-client",
            d => d.Boxes.Where(
                _ => !d.GetNodes(BoardNodeKind.Client, BoardNodeKind.Unknown).Any()
                    && d.Boxes.All(box => d.GetCallers(box).Any()))
                .Select(box => new[] { box }),
            "Where does a request come from?",
            "Who makes the first call here?",
            "Who's at the very start?",
            "client, user, browser, app, phone") { IsFlaw = true },
        new("no-data",
            d => d.GetNodes(BoardNodeKind.Service)
                .Where(
                    _ => d.GetNodes(BoardNodeKind.Client, BoardNodeKind.Balancer, BoardNodeKind.Service)
                        .Count() == d.Boxes.Length)
                .Select(service => new[] { service }),
            "Where does the data end up?",
            "You restart {0}. What does it still know?",
            "So where is it written down?",
            "database, db, store, disk"),
        new("open-door",
            d => d.GetNodes(BoardNodeKind.Client).SelectMany(
                client => d.GetCallees(client, BoardNodeKind.Database, BoardNodeKind.Cache, BoardNodeKind.Queue))
                .Select(box => new[] { box }),
            "The client talks straight to {0}. Who checks what it's allowed to do?",
            "Does every phone get a password for {0}?",
            "What could sit in between?",
            "api, service, token, gateway, server") { IsFlaw = true },
        new("one-service",
            d => d.GetNodes(BoardNodeKind.Client).SelectMany(client => d.GetCallees(client)).Distinct().ToArray()
                is [{ Part: BoardNodeKind.Service, IsSeveral: false }] only && !d.GetNodes(BoardNodeKind.Balancer).Any()
                    ? [only]
                    : [],
            "You restart {0} for a deploy. What happens to the requests?",
            "Is one instance of {0} enough?",
            "How would you avoid that?",
            "several, multiple, instances, balancer, autoscale, stateless, rolling"),
        new("one-database",
            d => d.GetNodes(BoardNodeKind.Database)
                .Where(_ => !d.GetNodes(BoardNodeKind.Replica).Any())
                .Select(box => new[] { box }),
            "You lose {0}. What do users see?",
            "What still works without {0}?",
            "Where do you get the data back from?",
            "replica, replicate, replication, standby, failover, fail over, backup"),
        new("no-reader",
            d => d.GetNodes(BoardNodeKind.Queue)
                .Where(queue => !d.GetConsumers(queue).Any())
                .Select(queue => new[] { queue }),
            "Who reads from {0}?",
            "What happens to a message in {0}?",
            "And where does the result go?",
            "consumer, worker") { IsFlaw = true },
        new("twice",
            d => from queue in d.GetNodes(BoardNodeKind.Queue)
                 where d.GetConsumers(queue)
                     .Any(reader => d.GetCallees(reader, BoardNodeKind.Database, BoardNodeKind.ThirdParty).Any())
                 select new[] { queue },
            "A worker takes a message from {0}, does the work, and crashes. What happens next?",
            "The same message comes out of {0} twice. Who notices?",
            "And if the worker sees it a second time?",
            "idempotent, idempotency, duplicate, dedupe, deduplicate, unique, same key"),
        new("stale-cache",
            FindCacheDatabasePairs,
            "Someone edits a row. What tells {0}?",
            "How long can the old value stay in {0}?",
            "Who takes it out?",
            "ttl, invalidate, invalidation, purge, evict, expires, write through"),
        new("no-miss",
            d => from service in d.GetNodes(BoardNodeKind.Service)
                 from cache in d.GetCallees(service, BoardNodeKind.Cache)
                 where !d.GetCallees(service, BoardNodeKind.Database, BoardNodeKind.Replica).Any()
                     && !d.GetCallees(service, BoardNodeKind.Unknown).Any()
                     && !d.GetCallees(cache).Any()
                 select new[] { cache },
            "What happens on a miss in {0}?",
            "How does anything get into {0}?",
            "And after a restart?",
            "miss, load … from, fill, warm, rebuild"),
        new("stale-cdn",
            d => d.GetNodes(BoardNodeKind.Cdn).Select(cdn => new[] { cdn }),
            "Someone deletes it. How long can people still get it from {0}?",
            "The old version is in {0}, all over the world. Now what?",
            "Can you speed that up?",
            "purge, ttl, version, invalidate, invalidation, max age"),
        new("slow-party",
            d => d.GetSynchronousNodes()
                .Where(box => box.Part == BoardNodeKind.ThirdParty)
                .Select(party => new[] { party }),
            "A call to {0} takes 30 seconds today. What does the user see?",
            "You can't reach {0} for an hour. What do we do?",
            "How long do you wait?",
            "timeout, time out, pending, async, asynchronous, circuit breaker, fallback"),
        new("old-read",
            d => d.GetNodes(BoardNodeKind.Service).SelectMany(service => d.GetCallees(service, BoardNodeKind.Replica))
                .Select(replica => new[] { replica }),
            "I save something, reload, and get the old version from {0}. Is that OK?",
            "What should never be read from {0}?",
            "How do you get me to the right copy?",
            "leader, read your, sticky, lag, the primary"),
        new("late-index",
            d => d.GetNodes(BoardNodeKind.Index).Select(index => new[] { index }),
            "I add something and search for it right away. Do I find it?",
            "What tells {0} about a new row?",
            "And if it misses one?",
            "cdc, change stream, indexer, eventually, reindex"),
        new("big-file",
            d => from files in d.GetNodes(BoardNodeKind.Files)
                 where !d.GetCallers(files, BoardNodeKind.Client).Any()
                 from service in d.GetCallers(files, BoardNodeKind.Service).Intersect(d.GetSynchronousNodes())
                 select new[] { service },
            "Does a 2 GB file go through {0}?",
            "Who moves the bytes, {0} or the client?",
            "Could the client do it alone?",
            "signed, presigned, direct, directly, multipart"),
        new("reconnect",
            d => d.GetNodes(BoardNodeKind.Service, BoardNodeKind.Balancer)
                .Where(box => d.Mentions(box, Connections))
                .Select(box => new[] { box }),
            "You restart {0}, and 100,000 phones lose their connection. What do they do?",
            "When {0} comes back after a crash, who's knocking?",
            "All in the same second?",
            "backoff, back off, jitter, drain"),
    ];

    /// <summary>A cache and a database that one service calls.</summary>
    public static IEnumerable<BoardNode[]> FindCacheDatabasePairs(BoardGraph design) =>
        from service in design.GetNodes(BoardNodeKind.Service)
        from cache in design.GetCallees(service, BoardNodeKind.Cache)
        from database in design.GetCallees(service, BoardNodeKind.Database)
        select new[] { cache, database };
}
