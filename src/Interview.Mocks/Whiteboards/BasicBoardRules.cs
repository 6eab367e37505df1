namespace Interview.Mocks.Whiteboards;

/// <summary>The questions that a drawing raises at every level, most serious first.</summary>
internal static class BasicBoardRules
{
    public static BoardRule[] All { get; } =
    [
        new("loose-box",
            graph => graph.Boxes.Where(box => graph.Boxes.Length > 1 && !IsConnected(graph, box))
                .Select(box => new[] { box }),
            "What's {0} connected to?",
            "How does anything get to {0}?",
            "Who calls it first?",
            "call, send, write, read, connect, talk, arrow") { IsFlaw = true },
        new("no-client",
            graph => HasEntryPoint(graph) ? [] : graph.Boxes.Select(box => new[] { box }),
            "Where does a request come from?",
            "Who makes the first call here?",
            "Who's at the very start?",
            "client, user, browser, app, phone") { IsFlaw = true },
        new("open-door",
            graph => from client in graph.GetNodes(BoardNodeKind.Client)
                     from box in graph.GetCallees(
                         client, BoardNodeKind.Database, BoardNodeKind.Cache, BoardNodeKind.Queue)
                     select new[] { box },
            "The client talks straight to {0}. Who checks what it's allowed to do?",
            "Does every phone get a password for {0}?",
            "What could sit in between?",
            "api, service, token, gateway, server") { IsFlaw = true },
        new("no-reader",
            graph => graph.GetNodes(BoardNodeKind.Queue)
                .Where(queue => !graph.GetConsumers(queue).Any())
                .Select(queue => new[] { queue }),
            "Who reads from {0}?",
            "What happens to a message in {0}?",
            "And where does the result go?",
            "consumer, worker") { IsFlaw = true },
        new("twice",
            graph => from queue in graph.GetNodes(BoardNodeKind.Queue)
                     where graph.GetConsumers(queue).Any(reader =>
                         graph.GetCallees(reader, BoardNodeKind.Database, BoardNodeKind.ThirdParty).Any())
                     select new[] { queue },
            "A worker takes a message from {0}, does the work, and crashes. What happens next?",
            "The same message comes out of {0} twice. Who notices?",
            "And if the worker sees it a second time?",
            "idempotent, idempotency, duplicate, dedupe, deduplicate, unique, same key"),
        new("stale-cache",
            graph => from service in graph.GetNodes(BoardNodeKind.Service)
                     where graph.GetCallees(service, BoardNodeKind.Database).Any()
                     from cache in graph.GetCallees(service, BoardNodeKind.Cache)
                     select new[] { cache },
            "Someone edits a row. What tells {0}?",
            "How long can the old value stay in {0}?",
            "Who takes it out?",
            "ttl, invalidate, invalidation, purge, evict, expires, write through"),
        new("no-miss",
            graph => from service in graph.GetNodes(BoardNodeKind.Service)
                     from cache in graph.GetCallees(service, BoardNodeKind.Cache)
                     where !graph.GetCallees(service, BoardNodeKind.Database, BoardNodeKind.Replica).Any()
                         && !graph.GetCallees(service, BoardNodeKind.Unknown).Any()
                         && !graph.GetCallees(cache).Any()
                     select new[] { cache },
            "What happens on a miss in {0}?",
            "How does anything get into {0}?",
            "And after a restart?",
            "miss, load … from, fill, warm, rebuild"),
        new("stale-cdn",
            graph => graph.GetNodes(BoardNodeKind.Cdn).Select(cdn => new[] { cdn }),
            "Someone deletes it. How long can people still get it from {0}?",
            "The old version is in {0}, all over the world. Now what?",
            "Can you speed that up?",
            "purge, ttl, version, invalidate, invalidation, max age"),
        new("slow-party",
            graph => graph.GetSynchronousNodes()
                .Where(box => box.Part == BoardNodeKind.ThirdParty)
                .Select(party => new[] { party }),
            "A call to {0} takes 30 seconds today. What does the user see?",
            "You can't reach {0} for an hour. What do we do?",
            "How long do you wait?",
            "timeout, time out, pending, async, asynchronous, circuit breaker, fallback"),
        new("late-index",
            graph => graph.GetNodes(BoardNodeKind.Index).Select(index => new[] { index }),
            "I add something and search for it right away. Do I find it?",
            "What tells {0} about a new row?",
            "And if it misses one?",
            "cdc, change stream, indexer, eventually, reindex"),
        new("big-file",
            graph => from files in graph.GetNodes(BoardNodeKind.Files)
                     where !graph.GetCallers(files, BoardNodeKind.Client).Any()
                     from service in graph.GetCallers(files, BoardNodeKind.Service)
                         .Intersect(graph.GetSynchronousNodes())
                     select new[] { service },
            "Does a 2 GB file go through {0}?",
            "Who moves the bytes, {0} or the client?",
            "Could the client do it alone?",
            "signed, presigned, direct, directly, multipart"),
    ];

    private static bool IsConnected(BoardGraph graph, BoardNode box) =>
        graph.GetCallees(box).Any() || graph.GetCallers(box).Any();

    private static bool HasEntryPoint(BoardGraph graph) =>
        graph.GetNodes(BoardNodeKind.Client, BoardNodeKind.Unknown).Any()
        || graph.Boxes.Any(box => !graph.GetCallers(box).Any());
}
