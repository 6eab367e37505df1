using System.Globalization;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters;

/// <summary>Names the actions of a cluster and says why some cannot be taken.</summary>
internal sealed class ClusterDescriber<TState, TMessage>(INode<TState, TMessage> node, ClusterOptions options)
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    public INarratedNode<TState, TMessage> Node { get; } =
        node as INarratedNode<TState, TMessage> ?? new DefaultDescriber<TState, TMessage>();

    /// <summary>A lazy cache of process names, which long traces look up often.</summary>
    private readonly string?[] _laneNames = new string?[options.Processes];

    public static TraceEventKind GetKind(ClusterActionKind kind) => kind switch
    {
        ClusterActionKind.Drop => TraceEventKind.Drop,
        ClusterActionKind.Crash => TraceEventKind.Crash,
        ClusterActionKind.Restart => TraceEventKind.Restart,
        ClusterActionKind.Partition => TraceEventKind.Partition,
        ClusterActionKind.Heal => TraceEventKind.Heal,
        ClusterActionKind.Pause => TraceEventKind.Pause,
        ClusterActionKind.Resume => TraceEventKind.Resume,
        _ => TraceEventKind.Local,
    };

    public string Lane(int process)
    {
        if (process < 0 || process >= _laneNames.Length)
        {
            return Node.Mention(process);
        }

        return _laneNames[process] ??= Node.Mention(process);
    }

    public string Name(ScheduledFault fault) => fault.Kind switch
    {
        ClusterActionKind.Partition => DescribeCut(fault.Cuts),
        ClusterActionKind.ClockJump => DescribeJump(fault.Process, fault.JumpMicroseconds),
        _ => DescribeFault(fault.Kind, fault.Process),
    };

    public string Name(ClusterState<TState, TMessage> state, ClusterAction action)
    {
        var process = Lane(action.Process);
        return action.Kind switch
        {
            ClusterActionKind.Deliver => $"{process} gets {DescribeMessage(state, action)} from {Lane(action.Other)}",
            ClusterActionKind.Drop =>
                $"{DescribeMessage(state, action)} from {Lane(action.Other)} to {process} is lost",
            ClusterActionKind.Duplicate =>
                $"{DescribeMessage(state, action)} from {Lane(action.Other)} to {process} will arrive once more",
            ClusterActionKind.FireTimer => Node.DescribeFiring(action.Other, process),
            ClusterActionKind.Partition => DescribeCut(options.Partitions[action.Other]),
            ClusterActionKind.ClockJump => DescribeJump(action.Process, options.JumpMicroseconds),
            _ => DescribeFault(action.Kind, action.Process),
        };
    }

    public DisabledAction Disable(ClusterState<TState, TMessage> state, ClusterAction action, string reason) =>
        new(Name(state, action), reason)
        {
            // A message is lost on its way from its sender.
            Lane = action.Kind == ClusterActionKind.Drop ? action.Other : action.Process,
            Kind = GetKind(action.Kind),
        };

    private string DescribeFault(ClusterActionKind kind, int process) => kind switch
    {
        ClusterActionKind.Crash => $"{Lane(process)} crashes",
        ClusterActionKind.Restart => $"{Lane(process)} restarts",
        ClusterActionKind.Pause => $"{Lane(process)} pauses",
        ClusterActionKind.Resume => $"{Lane(process)} resumes",
        _ => "all links work again",
    };

    private string DescribeJump(int process, long microseconds) => string.Create(
        CultureInfo.InvariantCulture, $"the clock of {Lane(process)} jumps by {microseconds / 1e6:0.######} s");

    /// <summary>Describes which links a partition cuts.</summary>
    private string DescribeCut(Cuts cuts)
    {
        var receivers = Enumerable.Range(0, options.Processes)
            .Where(to => cuts.Heard(to, options.Processes) < options.Processes)
            .Select(to => $"{Lane(to)} does not hear {string.Join(", ", ListBlockedSenders(cuts, to))}");
        return $"links are cut: {string.Join("; ", receivers)}";
    }

    private IEnumerable<string> ListBlockedSenders(Cuts cuts, int to) =>
        Enumerable.Range(0, options.Processes).Where(from => cuts.IsCut(from, to)).Select(Lane);

    public string DescribeReason(ClusterAction action, ClusterGuard guard)
    {
        var process = Lane(action.Process);
        return guard switch
        {
            ClusterGuard.BehindAnother => "An earlier message on the same link has to arrive first.",
            ClusterGuard.ReceiverDown or ClusterGuard.AlreadyDown => $"{process} is down.",
            ClusterGuard.ReceiverPaused or ClusterGuard.AlreadyPaused => $"{process} is paused.",
            ClusterGuard.LinkCut => $"The link from {Lane(action.Other)} to {process} is cut.",
            ClusterGuard.AlreadyCut => "Links are already cut; they have to heal first.",
            ClusterGuard.RepeatsAnyway => "This network already duplicates messages.",
            _ => "This run has reached its limit for this kind of fault.",
        };
    }

    public string DescribeIgnored(
        ClusterReactions<TState, TMessage> reactions, ClusterState<TState, TMessage> state, ClusterAction action)
    {
        if (action.Kind is not (ClusterActionKind.Deliver or ClusterActionKind.FireTimer))
        {
            return "It would exceed the search's bounds.";
        }

        var input = reactions.GetInput(state, action);
        return Node.WhyIgnored(action.Process, state.NodeParts[action.Process].Value, input)
            ?? $"{Lane(action.Process)} would ignore it.";
    }

    private string DescribeMessage(ClusterState<TState, TMessage> state, ClusterAction action)
    {
        var index = state.IndexOf(action);
        return index < 0 ? "a message" : Node.Describe(state.MessageParts[index].Value.Message);
    }
}
