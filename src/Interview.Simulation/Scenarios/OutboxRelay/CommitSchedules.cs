namespace Interview.Simulation.Scenarios.OutboxRelay;

/// <summary>Runs every interleaving of the transactions and the relay's first poll.</summary>
/// <remarks>
/// A transaction inserts an event, which gets the next number, and commits. The relay polls once at any point, and
/// again after all commits.
/// </remarks>
internal static class CommitSchedules
{
    /// <summary>Counts all interleavings, by outcome.</summary>
    /// <param name="relay">How the relay finds events.</param>
    /// <param name="transactions">How many transactions there are; each inserts one event.</param>
    public static CommittedOrders Count(string relay, int transactions)
    {
        var initial = new Moment(
            Sequence.Repeat(transactions, 0), Inserted: 0, Committed: [], Published: [], HasLooked: false,
            IsHeldBack: false);
        return CountOutcomes(initial, relay);
    }

    private static CommittedOrders CountOutcomes(Moment now, string relay)
    {
        var outcomes = new CommittedOrders(0, 0, 0);
        for (var index = 0; index < now.Numbers.Count; index++)
        {
            if (now.Numbers[index] != Moment.Done)
            {
                outcomes = outcomes.Plus(CountOutcomes(Step(now, index), relay));
            }
        }

        if (!now.HasLooked)
        {
            var afterPoll = Poll(now, relay);
            var isHeldBack = afterPoll.Published.Count < now.Committed.Count;
            var next = afterPoll with { HasLooked = true, IsHeldBack = isHeldBack };
            outcomes = outcomes.Plus(CountOutcomes(next, relay));
        }

        if (outcomes.Orders > 0)
        {
            return outcomes;
        }

        // No step is left, so this is one complete interleaving. The relay polls for the last time.
        var isSkipped = Poll(now, relay).Published.Count < now.Numbers.Count;
        return new(Orders: 1, Skipped: isSkipped ? 1 : 0, HeldBack: now.IsHeldBack ? 1 : 0);
    }

    private static Moment Step(Moment now, int transaction)
    {
        var number = now.Numbers[transaction];
        if (number == 0)
        {
            return now with { Numbers = now.Numbers.With(transaction, now.Inserted + 1), Inserted = now.Inserted + 1 };
        }

        return now with
        {
            Numbers = now.Numbers.With(transaction, Moment.Done),
            Committed = now.Committed.Add(number),
        };
    }

    /// <summary>Runs one poll, in which the relay reads events, publishes them, and records its progress.</summary>
    private static Moment Poll(Moment now, string relay)
    {
        var highest = now.Published.DefaultIfEmpty().Max();
        var oldestOpen = now.Numbers.Where(number => number > 0).DefaultIfEmpty(int.MaxValue).Min();
        var found = now.Committed.Where(number => relay switch
        {
            OutboxRelayScenario.ByNumber => number > highest,
            OutboxRelayScenario.Horizon => number < oldestOpen && !now.Published.Contains(number),
            _ => !now.Published.Contains(number),
        });
        return now with { Published = [.. now.Published, .. found] };
    }

    /// <summary>The progress of the transactions and the relay.</summary>
    /// <param name="Numbers">
    /// For each transaction, the number of its event: 0 before the insert, and <see cref="Done"/> after the commit.
    /// </param>
    /// <param name="Inserted">How many events have been inserted.</param>
    /// <param name="Committed">The numbers of the committed events, in the order of their commits.</param>
    /// <param name="Published">The numbers of the published events.</param>
    /// <param name="HasLooked">Whether the relay has made its first poll.</param>
    /// <param name="IsHeldBack">Whether that poll deferred a committed event.</param>
    private sealed record Moment(
        Sequence<int> Numbers,
        int Inserted,
        Sequence<int> Committed,
        Sequence<int> Published,
        bool HasLooked,
        bool IsHeldBack)
    {
        public const int Done = -1;
    }
}

/// <summary>The number of interleavings of the transactions and the relay, by outcome.</summary>
/// <param name="Orders">The total number of interleavings.</param>
/// <param name="Skipped">How many never publish some event.</param>
/// <param name="HeldBack">How many defer a committed event at the first poll.</param>
internal sealed record CommittedOrders(int Orders, int Skipped, int HeldBack)
{
    /// <summary>Returns the sum of two sets of counts.</summary>
    public CommittedOrders Plus(CommittedOrders other) =>
        new(Orders + other.Orders, Skipped + other.Skipped, HeldBack + other.HeldBack);
}
