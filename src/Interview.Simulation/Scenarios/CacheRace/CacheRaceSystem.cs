using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.CacheRace;

/// <summary>The <c>cache-race</c> state machine: readers fill the cache while the price changes.</summary>
/// <remarks>A price that reaches the cache after the writer's update is late by the configured stall.</remarks>
internal sealed class CacheRaceSystem(StaleTimes times, int readers) : GuardedSystem<CacheRaceState>(
[
    new("writer", "client"), new("cache", "cache"), new("database", "database"),
    .. Enumerable.Range(1, readers).Select(value => new Lane(value == 1 ? "reader" : "reader 2", "client")),
])
{
    private const int Writer = 0;
    private const int Cache = 1;
    private const int Database = 2;
    private const int FirstReader = 3;
    private const int OldPrice = 40;
    private const int NewPrice = 45;
    private const int Done = 3;

    public override CacheRaceState Initial => new(
        Sequence.Repeat(readers, 0), Sequence.Repeat(readers, 0), Canceled: 0, Writes: 0, Cached: 0, HasLost: false);

    public override ImmutableArray<Promise<CacheRaceState>> Promises =>
    [
        new(
            CacheRaceScenario.OldPriceLeaves,
            state => !IsStale(state) || times.Holds,
            _ => $"The cache has ${OldPrice}, and the database ${NewPrice}. {times.Why}"),
    ];

    private bool IsVersioned => times.Policy == CacheRaceScenario.Versioned;

    public override void Begin(TraceWriter writer)
    {
        writer.AddEvent(Database, $"The database has a price of ${OldPrice}.");
        writer.AddEvent(Cache, "The cache is empty.");
    }

    public override IEnumerable<StateChange> Shown(CacheRaceState state, int lane) => lane switch
    {
        Writer => [],
        Cache => [new("price", Dollars(state.Cached))],
        Database => [new("price", Dollars(Stored(state)))],
        _ => [new("price", Dollars(state.Prices[lane - FirstReader]))],
    };

    public override IEnumerable<GuardedCommand<CacheRaceState>> Commands(CacheRaceState state) =>
    [
        .. Enumerable.Range(0, readers).SelectMany(reader => Read(state, reader)),
        .. Write(state),
        .. IsStale(state) && times.Holds ? [Leave(state)] : (GuardedCommand<CacheRaceState>[])[],
    ];

    private static bool IsStale(CacheRaceState state) => state is { Writes: 2, Cached: OldPrice };

    private static int Stored(CacheRaceState state) => state.Writes == 0 ? OldPrice : NewPrice;

    private static string Dollars(int price) => price == 0 ? "none" : $"${price}";

    private GuardedCommand<CacheRaceState> Leave(CacheRaceState state) => Can(
        "the old price leaves the cache",
        state with { Cached = 0 },
        writer => writer.AddEvent(Cache, TraceEventKind.Timer, times.Why));

    private IEnumerable<GuardedCommand<CacheRaceState>> Write(CacheRaceState state)
    {
        var what = IsVersioned ? "the new price" : "the delete";
        if (state.Writes == 0)
        {
            yield return Can("the writer changes the price", state with { Writes = 1 }, writer =>
            {
                writer.Exchange(
                    Writer, Database, $"The writer sets the price to ${NewPrice}.", "The database commits it.");
                writer.Send(Writer, "change", $"The writer sends {what} to the cache.");
            });
        }
        else if (state.Writes == 1)
        {
            var begun = Enumerable.Range(0, readers).Where(value => state.Steps[value] > 0).Sum(value => 1 << value);
            var does = IsVersioned ? $"stores ${NewPrice}, with version 2"
                : times.Policy == CacheRaceScenario.Lease ? "deletes the price, and cancels all tokens"
                : "deletes the price";
            yield return Can(
                $"{what} reaches the cache",
                state with { Writes = 2, Cached = IsVersioned ? NewPrice : 0, Canceled = begun },
                writer => writer.Receive(Cache, "change", $"The cache {does}."));
            yield return Resent(
                what, state, state.HasLost ? null : state with { HasLost = true }, (Writer, Cache, "change"));
        }
    }

    private IEnumerable<GuardedCommand<CacheRaceState>> Read(CacheRaceState state, int reader)
    {
        var lane = FirstReader + reader;
        var who = reader == 0 ? "the reader" : "reader 2";
        var done = state with { Steps = state.Steps.With(reader, Done) };
        switch (state.Steps[reader])
        {
            case 0:
                var (asks, isHit) = ($"{who} asks the cache", state.Cached != 0);
                yield return Can(asks, WithReader(
                    state, reader, isHit ? Done : 1, state.Cached), t => t.Call(lane, Cache, (
                    Sentence(asks),
                    isHit ? "It's a hit." : "It's a miss.",
                    isHit ? $"The cache answers ${state.Cached}." : "The cache answers that it has no price.",
                    Sentence(isHit ? $"{who} is done" : $"{who} has to ask the database"))));
                break;
            case 1:
                var (reads, price) = ($"{who} reads the database", Stored(state));
                yield return Can(reads, WithReader(state, reader, 2, price), writer =>
                {
                    writer.Call(lane, Database, (
                        Sentence(reads), "The database looks up the price.", $"The database answers ${price}.",
                        Sentence($"{who} has ${price}")));
                    writer.Send(lane, who, Sentence($"{who} sends ${price} to the cache"));
                });
                break;
            case 2:
                var lost = $"the price from {who} is lost";
                yield return Store(done, reader, who);
                yield return Needless(Can(lost, done, writer => writer.Drop(Cache, who, Sentence(lost))));
                break;
        }
    }

    private static CacheRaceState WithReader(CacheRaceState state, int reader, int step, int price) =>
        state with { Steps = state.Steps.With(reader, step), Prices = state.Prices.With(reader, price) };

    private GuardedCommand<CacheRaceState> Store(CacheRaceState state, int reader, string who)
    {
        var price = state.Prices[reader];
        var refusal = times.Policy == CacheRaceScenario.Lease && (state.Canceled & (1 << reader)) != 0
            ? "the delete has canceled its token"
            : IsVersioned && state.Cached > price && !times.IsVersionForgotten ? "it has a newer version"
            : null;
        return Can(
            $"the price from {who} reaches the cache",
            refusal is null ? state with { Cached = price } : state,
            writer => writer.Receive(
                Cache,
                who,
                refusal is null ? $"The cache stores ${price}." : $"The cache rejects ${price}: {refusal}."));
    }
}

/// <summary>The progress of the readers and the writer.</summary>
/// <param name="Steps">How many of its three steps each reader has taken.</param>
/// <param name="Prices">What each reader has read, or 0.</param>
/// <param name="Canceled">A bit for each reader that began before the delete.</param>
/// <param name="Writes">How many of its two steps the writer has taken.</param>
/// <param name="Cached">The price in the cache, or 0.</param>
/// <param name="HasLost">Whether the writer's message was lost once.</param>
internal sealed record CacheRaceState(
    Sequence<int> Steps, Sequence<int> Prices, int Canceled, int Writes, int Cached, bool HasLost) : IDigested
{
    public void AddTo(Fingerprint digest) =>
        digest.AddAll(Steps).AddAll(Prices).Add(Canceled).Add(Writes).Add(Cached).Add(HasLost ? 1 : 0);
}
