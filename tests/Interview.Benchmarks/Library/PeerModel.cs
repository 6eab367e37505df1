using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.AbdRegister;
using Interview.Simulation.Clusters.Protocols.Registers;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Models;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Benchmarks.Library;

/// <summary>A model from Stateright's examples, with the same states and representation.</summary>
/// <param name="Id">Its name on a command line.</param>
/// <param name="Size">How many resource managers or clients it has.</param>
/// <param name="Name">The display name.</param>
/// <param name="Search">Searches the whole state space with the given number of threads.</param>
internal sealed record PeerModel(string Id, int Size, string Name, Func<int, CancellationToken, SearchExtent> Search)
{
    public static readonly PeerModel[] All =
    [
        new("2pc", 8, "two-phase commit, 8 managers, packed", (threads, cancel) =>
            Whole(new TwoPhaseCommit(8), [new TwoPhaseCommit(8).Consistent], threads, cancel)),
        new("2pc-lists", 8, "two-phase commit, 8 managers, lists", (threads, cancel) =>
            Whole(new ListedCommit(8), [ListedCommit.Consistent], threads, cancel)),
        new("paxos", 3, "Paxos, 3 clients and 3 servers", (threads, cancel) =>
            Registers<PaxosServer, PaxosMessage>(new PaxosNode(3), clients: 3, threads, cancel)),
        new("abd", 3, "ABD, 3 clients and 2 servers", (threads, cancel) =>
            Registers<AbdServer, AbdMessage>(new AbdNode(2), clients: 3, threads, cancel)),
    ];

    private static Exploration<ClusterState<RegisterProcess<TServer>, RegisterMessage<TInternal>>, ClusterAction>
        Registers<TServer, TInternal>(
            RegisterNode<TServer, TInternal> node, int clients, int threads, CancellationToken cancel)
        where TServer : class, IEquatable<TServer>
        where TInternal : struct, IEquatable<TInternal>
    {
        var system = new ClusterSystem<RegisterProcess<TServer>, RegisterMessage<TInternal>>(
            node, new ClusterOptions(node.Servers + clients, Network.Unordered));
        return Whole(
            system,
            [new("linearizable", PropertyKind.Always, state => RegisterHistory.IsLinearizable(state.History))],
            threads,
            cancel);
    }

    private static Exploration<TState, TAction> Whole<TState, TAction>(
        ISystem<TState, TAction> system, Property<TState>[] properties, int threads, CancellationToken cancel)
        where TState : IEquatable<TState>
    {
        var options = new ExploreOptions { MaxStates = ExploreOptions.LargestBudget, Threads = threads };
        var found = Explorer.Search(system, properties, options, cancel);
        return found.Complete && found.Verdicts[0].Outcome == Outcome.Holds
            ? found
            : throw new NotMeasuredException($"The search ended after {found.Distinct} states.");
    }
}
