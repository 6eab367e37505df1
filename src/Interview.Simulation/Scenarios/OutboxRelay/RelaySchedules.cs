namespace Interview.Simulation.Scenarios.OutboxRelay;

/// <summary>Runs the steps of all relays in every possible order.</summary>
/// <remarks>
/// A relay takes rows, then publishes them, oldest first. Relays that share the rows take one each, the oldest that's
/// free; otherwise relay A takes all events of the payment.
/// </remarks>
internal static class RelaySchedules
{
    /// <summary>Counts all interleavings, and those that deliver events out of order.</summary>
    /// <param name="relay">How events get to the broker.</param>
    /// <param name="relays">How many relays and events there are.</param>
    public static PublishedOrders Count(string relay, int relays)
    {
        var initial = new Moment(Sequence.Repeat(relays, 0), Next: 0, Latest: 0, IsWrong: false);
        return CountOutcomes(initial, relay == OutboxRelayScenario.Shared);
    }

    private static PublishedOrders CountOutcomes(Moment now, bool isShared)
    {
        var outcomes = new PublishedOrders(0, 0);
        for (var relay = 0; relay < now.Taken.Count; relay++)
        {
            if (now.Taken[relay] != Moment.Done)
            {
                var later = CountOutcomes(Step(now, relay, isShared), isShared);
                outcomes = new(outcomes.Orders + later.Orders, outcomes.Wrong + later.Wrong);
            }
        }

        if (outcomes.Orders > 0)
        {
            return outcomes;
        }

        // No step is left, so this is one complete interleaving.
        return new(Orders: 1, Wrong: now.IsWrong ? 1 : 0);
    }

    private static Moment Step(Moment now, int relay, bool isShared)
    {
        var taken = now.Taken[relay];
        if (taken == 0)
        {
            // The events are numbered from 1, and the next free one is the oldest.
            return now with { Taken = now.Taken.With(relay, now.Next + 1), Next = now.Next + 1 };
        }

        var published = now with { Taken = now.Taken.With(relay, Moment.Done) };
        if (!isShared)
        {
            return published;
        }

        return published with { Latest = Math.Max(taken, now.Latest), IsWrong = now.IsWrong || taken < now.Latest };
    }

    /// <summary>The progress of the relays.</summary>
    /// <param name="Taken">
    /// For each relay, the event that it has taken: 0 for none yet, and <see cref="Done"/> after it has published.
    /// </param>
    /// <param name="Next">How many events have been taken.</param>
    /// <param name="Latest">The latest event that has been published.</param>
    /// <param name="IsWrong">Whether an event was published after a later one.</param>
    private sealed record Moment(Sequence<int> Taken, int Next, int Latest, bool IsWrong)
    {
        public const int Done = -1;
    }
}

/// <summary>The number of interleavings of the relays' steps, by outcome.</summary>
/// <param name="Orders">The total number of interleavings.</param>
/// <param name="Wrong">How many deliver an event before an earlier one.</param>
internal sealed record PublishedOrders(int Orders, int Wrong);
