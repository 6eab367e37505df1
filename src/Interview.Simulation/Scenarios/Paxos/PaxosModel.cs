using System.Numerics;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Paxos;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Paxos;

/// <summary>The possible outcomes of the <c>paxos</c> scenario, found by counting majorities.</summary>
/// <remarks>
/// The first acceptors have accepted X in round 1, whose other requests are still in flight. The configured acceptors
/// have since promised round 2 to proposer 2, which can propose only if they're a majority.
/// </remarks>
public sealed class PaxosModel
{
    private const int MaxRound = 4;

    public PaxosModel(Settings settings)
    {
        Acceptors = settings.Whole(PaxosScenario.Acceptors);
        AcceptedBy = settings.Whole(PaxosScenario.AcceptedBy);
        Adopts = settings.IsOn(PaxosScenario.Adopts);
        Duel = settings.IsOn(PaxosScenario.Duel);
        BackOff = settings.IsOn(PaxosScenario.BackOff);
        var letters = settings.Text(PaxosScenario.Answering);
        if (letters == PaxosScenario.FirstMajority)
        {
            letters = "abcde"[..Majority];
        }

        foreach (var letter in letters)
        {
            var acceptor = letter - 'a';
            if (acceptor < Acceptors)
            {
                Answering |= 1UL << acceptor;
            }
        }
    }

    public int Acceptors { get; }

    public int AcceptedBy { get; }

    /// <summary>A bitmask of the acceptors that respond to proposer 2.</summary>
    public ulong Answering { get; }

    public bool Adopts { get; }

    public bool Duel { get; }

    public bool BackOff { get; }

    public int Majority => (Acceptors / 2) + 1;

    public int Answers => BitOperations.PopCount(Answering);

    public bool IsMajority => Answers >= Majority;

    public bool IsChosen => AcceptedBy >= Majority;

    /// <summary>The number of responding acceptors that have accepted X.</summary>
    public int AnswersWithX => BitOperations.PopCount(Answering & AcceptorsWithX);

    /// <summary>A description of the promises that report X, such as <c>1 of 2 promises tells of X</c>.</summary>
    public string PromisesWithX =>
        $"{AnswersWithX} of {Answers} promises {(AnswersWithX == 1 ? "reports" : "report")} X";

    /// <summary>The maximum number of acceptors that can accept X in round 1, given the round 2 promises.</summary>
    public int MaxWithX => Acceptors - Answers + AnswersWithX;

    public int Majorities => (int)Combinations.Count(Acceptors, Majority);

    public int FreeMajorities => (int)Combinations.Count(Acceptors - AcceptedBy, Majority);

    /// <summary>
    /// Whether two values can be chosen: proposer 2 ignores reported values while X still wins a majority, or the
    /// proposers duel and one ignores the other's value.
    /// </summary>
    public bool TwoCanBeChosen => !Adopts && IsMajority && (XCanWinRoundOne || Duel);

    /// <summary>Whether X is already chosen in round 1, or still can be.</summary>
    public bool XCanWinRoundOne => MaxWithX >= Majority;

    /// <summary>
    /// Whether the proposers can livelock: no value has a majority, and acceptors keep rejecting each round after
    /// promising a higher one.
    /// </summary>
    public bool DuelIsEndless => Duel && !BackOff && IsMajority && !IsChosen;

    /// <summary>A bitmask of the first <see cref="AcceptedBy"/> acceptors.</summary>
    private ulong AcceptorsWithX => (1UL << AcceptedBy) - 1;

    internal SynodNode Node() => new(new SynodOptions(Acceptors, AcceptedBy, Answering, Adopts, Duel, BackOff));

    /// <summary>Creates the cluster, bounded at round 4, which covers every interaction of two proposers.</summary>
    internal static ClusterSystem<SynodProcess, SynodMessage> System(SynodNode node) =>
        new(node, new ClusterOptions(node.Processes, Network.Unordered) { Faults = new FaultBudget(Drop: 1) })
        {
            Within = state => state.Nodes.All(process => process.Round <= MaxRound),
        };

    internal static bool TwoAreChosen(SynodNode node, ClusterState<SynodProcess, SynodMessage> state)
    {
        var first = state.Nodes[node.FirstProposer].Chosen;
        var second = state.Nodes[node.SecondProposer].Chosen;
        return first != second && first != SynodProcess.NoValue && second != SynodProcess.NoValue;
    }

    internal static Property<ClusterState<SynodProcess, SynodMessage>> OneValue(SynodNode node) => new(
        PaxosScenario.OneValue, PropertyKind.Never, state => TwoAreChosen(node, state));
}
