using Interview.Questions.Scripts;

namespace Interview.Mocks.Whiteboards;

/// <summary>The questions that a drawing raises at senior level and above.</summary>
internal static class SeniorBoardRules
{
    private static readonly Phrases Locks = new("lock", "lease", "zookeeper", "etcd");

    public static BoardRule[] All { get; } =
    [
        new("two-writes",
            graph => from service in graph.GetNodes(BoardNodeKind.Service)
                     from database in graph.GetWriteTargets(service, BoardNodeKind.Database)
                     from other in graph.GetWriteTargets(service, BoardNodeKind.Queue, BoardNodeKind.Index)
                     where other.Part == BoardNodeKind.Index || !graph.GetConsumers(other).Contains(service)
                     select new[] { database, other },
            "You've written to {0}, and you crash before you get to {1}. What now?",
            "How do {0} and {1} stay in sync?",
            "Who repairs it?",
            "outbox, cdc, change stream, transaction, replay"),
        new("behind",
            graph => graph.GetNodes(BoardNodeKind.Queue)
                .Where(queue => graph.GetConsumers(queue).Any())
                .Select(queue => new[] { queue }),
            "There are ten minutes of messages in {0}. Who notices first?",
            "One message in {0} fails every time. Where does it go?",
            "And what do you do about it?",
            "alert, dead letter, dlq, scale … workers/consumers, backlog"),
        new("did-it-happen",
            graph => graph.GetNodes(BoardNodeKind.Service)
                .SelectMany(service => graph.GetCallees(service, BoardNodeKind.ThirdParty))
                .Select(party => new[] { party }),
            "Your call to {0} times out. Did it happen?",
            "You send it to {0} again. What could go wrong?",
            "How do you find out?",
            "idempotency, idempotent, same key, unknown, look up, webhook, reconcile"),
        new("long-chain",
            graph => from second in graph.GetNodes(BoardNodeKind.Service)
                     from third in graph.GetCallees(second, BoardNodeKind.Service)
                     from first in graph.GetCallers(second, BoardNodeKind.Service).Except([third]).Take(2)
                     from last in graph.GetCallees(third, BoardNodeKind.Service).Except([first, second]).Take(1)
                     select new[] { first, last },
            "Today, {1} takes two seconds. What does {0} do?",
            "From {0} to {1}: which of them has to finish before the user gets an answer?",
            "Which of them could run later?",
            "timeout, async, asynchronous, queue, parallel"),
        new("shared-tables",
            graph => graph.GetNodes(BoardNodeKind.Database)
                .Where(box => graph.GetCallers(box, BoardNodeKind.Service).Count() >= 3)
                .Select(database => new[] { database }),
            "Several services use {0}. Who gets to change a table?",
            "One service runs a slow query on {0}. Who else notices?",
            "Would you split it?",
            "owns, own database/tables, owner of, schema"),
        new("balancer-dies",
            FindSingleBalancer,
            "You lose {0}. How do clients get in?",
            "What's in front of {0}?",
            "What takes over?",
            "dns, second one/balancer, pair, managed, health check, anycast"),
        new("both-write",
            graph => from node in graph.GetNodes(BoardNodeKind.Database)
                     from other in graph.GetCallees(node, BoardNodeKind.Database).Intersect(graph.GetCallers(node))
                     select new[] { node, other },
            "Both sides change the same row. Who wins?",
            "{0} and {1} can't reach each other. Do both still take writes?",
            "And who loses their change?",
            "leader, conflict, version, last write, home"),
        new("frozen-lock",
            graph => graph.Boxes.Where(box => graph.Mentions(box, Locks)).Select(box => new[] { box }),
            "The holder of the lock freezes for a minute. Who writes?",
            "What if two of them believe that they have the lock?",
            "Who stops the first one?",
            "fencing, token, unique"),
    ];

    private static IEnumerable<BoardNode[]> FindSingleBalancer(BoardGraph graph)
    {
        var balancers = graph.GetNodes(BoardNodeKind.Balancer).ToArray();
        if (balancers.Length == 1 && !balancers[0].IsSeveral)
        {
            yield return balancers;
        }
    }
}
