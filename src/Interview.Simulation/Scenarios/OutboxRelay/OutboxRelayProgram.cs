using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.OutboxRelay;

/// <summary>Relays that claim one payment's events, or one relay that polls while transactions insert events.</summary>
public sealed class OutboxRelayProgram(Settings settings) : RaceProgram
{
    /// <summary>What the events are called, in the plural.</summary>
    public string Events { get; init; } = "events";

    public bool IsPolling => Relay is not (OutboxRelayScenario.Shared or OutboxRelayScenario.ByKey);

    public int EventCount => settings.Whole(IsPolling ? OutboxRelayScenario.Transactions : OutboxRelayScenario.Relays);

    /// <summary>When polling, each transaction is a client, and the relay is the last one.</summary>
    public override int ClientCount => IsPolling ? EventCount + 1 : EventCount;

    internal override IReadOnlyList<RaceInvariant> Invariants =>
    [
        new(OutboxRelayScenario.InOrder, state => CountLate(state) == 0, "an event overtakes an earlier one"),
        new(OutboxRelayScenario.NothingSkipped, state => CountSkipped(state) == 0, "an event is never published"),
    ];

    private protected override string Declarations => $"""
        queue outbox = {(IsPolling ? 0 : EventCount)}
        promise published = {EventCount}{(IsPolling ? "" : " and reordered = 0")}
        noun timing
        """;

    private string Relay => settings.Text(OutboxRelayScenario.Relay);

    /// <summary>Counts events that arrive after a later one. Concurrent transactions' events have no order.</summary>
    internal long CountLate(ProgramState state) => IsPolling ? 0 : System.ValueOf(state, "reordered");

    internal long CountSkipped(ProgramState state) => EventCount - System.ValueOf(state, "published");

    internal override long MeasureDamage(ProgramState state) =>
        CountLate(state) + CountSkipped(state) + System.ValueOf(state, "duplicates");

    private protected override IEnumerable<string> ListSteps(int client)
    {
        if (IsPolling)
        {
            return client == EventCount ? ListPolls() : ["begin read-committed; append", "commit"];
        }

        if (client > 0 && Relay == OutboxRelayScenario.ByKey)
        {
            return ["skip \"Reads only its own partition\"", $"skip \"Publishes other payments' {Events}\""];
        }

        var claim = $"begin read-committed; claim {(Relay == OutboxRelayScenario.Shared ? 1 : EventCount)}";

        // Quoted text replaces a statement's description on its card, so "" leaves the commit without one.
        const string Finish = "publish; delete; commit \"\"";
        var crashes = client == 0 && settings.IsOn(OutboxRelayScenario.Crash);
        return crashes ? [claim, "publish; restart", claim, Finish] : [claim, Finish];
    }

    /// <summary>The relay polls once at any time, and again after every commit.</summary>
    private string[] ListPolls()
    {
        // A leading * highlights the statement on its card.
        var poll = Relay == OutboxRelayScenario.ByNumber ? "poll by id" : $"*poll by {Relay}";
        var waits = Enumerable.Range(0, EventCount).Select(client => $"after {GetLetter(client)}; ");
        var pollAnyTime = $"{poll}; publish";
        var pollAfterCommits = $"{string.Concat(waits)}{poll}; publish";
        return settings.IsOn(OutboxRelayScenario.Crash)
            ? [pollAnyTime, $"{pollAfterCommits}; restart", pollAnyTime]
            : [pollAnyTime, pollAfterCommits];
    }
}
