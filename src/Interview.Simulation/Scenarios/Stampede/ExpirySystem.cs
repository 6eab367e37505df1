using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Stampede;

/// <summary>The <c>stampede</c> state machine: one key request by request, and other keys in one step.</summary>
/// <param name="model">The policy, and how many requests arrive during a recomputation.</param>
/// <remarks>
/// Up to five of the requests that arrive during a recomputation are individual steps, and the rest are one step. With
/// XFetch, any request may refresh early, however unlikely. The store's load is then only an average, so it isn't
/// checked.
/// </remarks>
internal sealed class ExpirySystem(StampedeModel model) : GuardedSystem<ExpiryState>(
    new Lane("clients", "client"), new Lane("cache", "cache"), new Lane("store", "database"))
{
    private const int Clients = 0;
    private const int Cache = 1;
    private const int Store = 2;
    private const int MaxModeledRequests = 5;

    public override ExpiryState Initial { get; } = new(
        IsExpired: false, Requests: 0, Computing: 0, HasOthers: false, IsFresh: false);

    public override ImmutableArray<StateInvariant<ExpiryState>> Promises
    {
        get
        {
            var oneRecompute = new StateInvariant<ExpiryState>(
                StampedeScenario.OneRecompute,
                state => state.Computing <= 1,
                state => $"The value is computed {ProseNumber.Of(state.Computing)} times for one expiry.");
            if (RefreshesEarly)
            {
                return [oneRecompute];
            }

            var storeSurvives = new StateInvariant<ExpiryState>(
                StampedeScenario.StoreSurvives,
                state => Load(state) <= model.Store,
                state => $"The store computes {ProseNumber.Of(Load(state))} values at the same time; it can "
                    + $"compute {ProseNumber.Of(model.Store)}.");
            return [oneRecompute, storeSurvives];
        }
    }

    private bool RefreshesEarly => model.Policy == StampedeScenario.XFetch;

    private bool AllowsConcurrentRecomputes => model.Policy is StampedeScenario.None or StampedeScenario.XFetch;

    private int MaxLoad => (int)Math.Min(int.MaxValue, Math.Ceiling(model.StoreLoad));

    private int ModeledRequests => (int)Math.Min(MaxModeledRequests, model.Misses.Value);

    public override IEnumerable<StateChange> Shown(ExpiryState state, int lane) => lane switch
    {
        Clients => [new("requests", ProseNumber.Of(state.Requests))],
        Cache => [new("value", DescribeCachedValue(state))],
        _ => [new("computing", state.IsFresh ? "0" : ProseNumber.Of(Load(state)))],
    };

    public override IEnumerable<GuardedCommand<ExpiryState>> Commands(ExpiryState state)
    {
        if (state.IsFresh)
        {
            return [];
        }

        if (state.IsExpired)
        {
            return [.. Request(state), Fill(state)];
        }

        var expire = Can("the value expires", state with { IsExpired = true }, Cache, TraceEventKind.Timer);
        return [expire, .. Request(state), Fill(state)];
    }

    private static string DescribeCachedValue(ExpiryState state)
    {
        if (state.IsFresh)
        {
            return "fresh";
        }

        return state.IsExpired ? "expired" : "there";
    }

    /// <summary>Returns the store's concurrent computations, using the peak once the other keys arrive.</summary>
    private int Load(ExpiryState state) =>
        state.HasOthers ? MaxLoad : Math.Min(state.Computing, MaxLoad);

    private IEnumerable<GuardedCommand<ExpiryState>> Request(ExpiryState state)
    {
        var request = $"request {state.Requests + 1}";
        var after = state with { Requests = state.Requests + 1 };
        if (state.Requests == ModeledRequests || state.HasOthers)
        {
            yield return Cannot(
                "another request comes", state, "No more requests arrive before the value is cached.", lane: null);
        }
        else if (!state.IsExpired && !RefreshesEarly)
        {
            yield return Cannot($"{request} computes the value", state, "The value is in the cache.", lane: null);
        }
        else
        {
            if (state.Computing == 0 || AllowsConcurrentRecomputes)
            {
                yield return Compute(state, request, after with { Computing = state.Computing + 1 });
            }

            var sharesComputation = state.Computing > 0 && !AllowsConcurrentRecomputes;
            if (!state.IsExpired || sharesComputation)
            {
                yield return Serve(state, request, after);
            }
        }

        var areOthersPending = state.IsExpired && !state.HasOthers && !RefreshesEarly;
        if (areOthersPending && (state.Computing > 0 || state.Requests == 0))
        {
            yield return Others(state);
        }
    }

    private static GuardedCommand<ExpiryState> Compute(ExpiryState state, string request, ExpiryState next)
    {
        var action = state.IsExpired ? "finds no value and computes it" : "refreshes the value early";
        var name = $"{request} {action}";
        return Can(name, next, writer => writer.Exchange(
            Clients, Store, Sentence(name), "The store begins to compute the value."));
    }

    private GuardedCommand<ExpiryState> Serve(ExpiryState state, string request, ExpiryState next)
    {
        var name = (state.IsExpired, model.Policy) switch
        {
            (false, _) => $"{request} gets the value",
            (_, StampedeScenario.StaleWhileRefresh) => $"{request} gets the stale value",
            _ => $"{request} waits for the computation in flight",
        };
        return Can(name, next, writer => writer.Exchange(
            Clients, Cache, Sentence(name), "The cache need not compute anything."));
    }

    private GuardedCommand<ExpiryState> Others(ExpiryState state)
    {
        const string Name = "all other requests arrive, for other keys too";
        var computing = model.Policy == StampedeScenario.None ? (int)Math.Min(int.MaxValue, model.Misses.Value) : 1;
        return Can(
            Name,
            state with { HasOthers = true, Computing = Math.Max(state.Computing, computing) },
            writer => writer.Exchange(Clients, Store, Sentence(Name), "The store computes what they ask for."));
    }

    private static GuardedCommand<ExpiryState> Fill(ExpiryState state)
    {
        const string Name = "the store answers with the value";
        if (state.Computing == 0)
        {
            return Cannot(Name, state, "No request is computing the value.", Store);
        }

        return Can(Name, state with { IsFresh = true }, writer => writer.Exchange(
            Store, Cache, Sentence(Name), "The cache holds the value again."));
    }
}
