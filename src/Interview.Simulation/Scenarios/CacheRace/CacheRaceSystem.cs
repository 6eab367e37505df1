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

    // A reader's progress, as the number of steps that it has taken.
    private const int AsksCache = 0;
    private const int ReadsDatabase = 1;
    private const int StoresPrice = 2;
    private const int Done = 3;

    // The writer's progress, as the number of steps that it has taken.
    private const int NothingWritten = 0;
    private const int DatabaseWritten = 1;
    private const int CacheWritten = 2;

    public override CacheRaceState Initial => new(
        Sequence.Repeat(readers, 0), Sequence.Repeat(readers, 0), Canceled: 0, Writes: 0, Cached: 0, HasLost: false);

    public override ImmutableArray<StateInvariant<CacheRaceState>> Promises =>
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

    public override IEnumerable<GuardedCommand<CacheRaceState>> Commands(CacheRaceState state)
    {
        List<GuardedCommand<CacheRaceState>> commands =
            [.. Enumerable.Range(0, readers).SelectMany(reader => Read(state, reader)), .. Write(state)];
        if (IsStale(state) && times.Holds)
        {
            commands.Add(Leave(state));
        }

        return commands;
    }

    private static bool IsStale(CacheRaceState state) => state is { Writes: CacheWritten, Cached: OldPrice };

    private static int Stored(CacheRaceState state) => state.Writes == NothingWritten ? OldPrice : NewPrice;

    private static CacheRaceEvent Carrying(int price) =>
        price == OldPrice ? CacheRaceEvent.OldPrice : CacheRaceEvent.NewPrice;

    private static string Dollars(int price) => price == 0 ? "none" : $"${price}";

    private GuardedCommand<CacheRaceState> Leave(CacheRaceState state) => Can(
        "the old price leaves the cache",
        state with { Cached = 0 },
        writer => writer.AddEvent(Cache, TraceEventKind.Timer, times.Why));

    private IEnumerable<GuardedCommand<CacheRaceState>> Write(CacheRaceState state)
    {
        var what = IsVersioned ? "the new price" : "the delete";
        if (state.Writes == NothingWritten)
        {
            yield return Can("the writer changes the price", state with { Writes = DatabaseWritten }, writer =>
            {
                writer.Exchange(
                    Writer, Database, $"The writer sets the price to ${NewPrice}.", "The database commits it.");
                writer.SetMessageData(CacheRaceEvent.NewPrice);
                writer.Send(Writer, Cache, "change", $"The writer sends {what} to the cache.");
                writer.SetData(IsVersioned ? CacheRaceEvent.NewPrice : CacheRaceEvent.Delete);
                writer.SetMessageLabel(IsVersioned ? "new price" : "delete");
            });
        }
        else if (state.Writes == DatabaseWritten)
        {
            var begun = Enumerable.Range(0, readers).Where(reader => state.Steps[reader] > 0);
            var canceledBits = begun.Sum(reader => 1 << reader);
            var action = times.Policy switch
            {
                CacheRaceScenario.Versioned => $"stores ${NewPrice}, with version 2",
                CacheRaceScenario.Lease => "deletes the price, and cancels all tokens",
                _ => "deletes the price",
            };
            yield return Can(
                $"{what} reaches the cache",
                state with { Writes = CacheWritten, Cached = IsVersioned ? NewPrice : 0, Canceled = canceledBits },
                writer => writer.Receive(Cache, "change", $"The cache {action}."));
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
            case AsksCache:
                yield return AskCache(state, reader, who);
                break;
            case ReadsDatabase:
                var reads = $"{who} reads the database";
                var price = Stored(state);
                yield return Can(reads, WithReader(state, reader, StoresPrice, price), writer =>
                {
                    writer.Call(lane, Database, (
                        Sentence(reads), "The database looks up the price.", $"The database answers ${price}.",
                        Sentence($"{who} has ${price}")));
                    writer.SetMessageData(Carrying(price));
                    writer.Send(lane, Cache, who, Sentence($"{who} sends ${price} to the cache"));
                    writer.SetData(Carrying(price));
                    writer.SetMessageLabel(Dollars(price));
                });
                break;
            case StoresPrice:
                var lost = $"the price from {who} is lost";
                yield return Store(done, reader, who);
                yield return Needless(Can(lost, done, writer => writer.Drop(Cache, who, Sentence(lost))));
                break;
        }
    }

    private static GuardedCommand<CacheRaceState> AskCache(CacheRaceState state, int reader, string who)
    {
        var lane = FirstReader + reader;
        var asks = $"{who} asks the cache";
        var isHit = state.Cached != 0;
        if (isHit)
        {
            return Can(asks, WithReader(state, reader, Done, state.Cached), writer =>
            {
                writer.Call(lane, Cache, (
                    Sentence(asks), "It's a hit.", $"The cache answers ${state.Cached}.",
                    Sentence($"{who} is done")));
                writer.SetMessageData(Carrying(state.Cached));
            });
        }

        return Can(asks, WithReader(state, reader, ReadsDatabase, price: 0), writer =>
        {
            writer.Call(lane, Cache, (
                Sentence(asks), "It's a miss.", "The cache answers that it has no price.",
                Sentence($"{who} has to ask the database")));
            writer.SetMessageData(CacheRaceEvent.Miss);
        });
    }

    private static CacheRaceState WithReader(CacheRaceState state, int reader, int step, int price) =>
        state with { Steps = state.Steps.With(reader, step), Prices = state.Prices.With(reader, price) };

    private GuardedCommand<CacheRaceState> Store(CacheRaceState state, int reader, string who)
    {
        var price = state.Prices[reader];
        var name = $"the price from {who} reaches the cache";
        var refusal = FindRefusal(state, reader);
        if (refusal is not null)
        {
            return Can(name, state, writer =>
            {
                writer.Receive(Cache, who, $"The cache rejects ${price}: {refusal}.");
                writer.SetData(CacheRaceEvent.Rejection);
            });
        }

        var next = state with { Cached = price };
        return Can(name, next, writer => writer.Receive(Cache, who, $"The cache stores ${price}."));
    }

    /// <summary>Returns why the cache rejects a reader's price, or null if it stores the price.</summary>
    private string? FindRefusal(CacheRaceState state, int reader)
    {
        var isCanceled = (state.Canceled & (1 << reader)) != 0;
        if (times.Policy == CacheRaceScenario.Lease && isCanceled)
        {
            return "the delete has canceled its token";
        }

        if (IsVersioned && state.Cached > state.Prices[reader] && !times.IsVersionForgotten)
        {
            return "it has a newer version";
        }

        return null;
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
