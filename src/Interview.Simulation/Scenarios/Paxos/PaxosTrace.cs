using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Paxos;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Paxos;

/// <summary>Builds an untimed trace: two chosen values if possible, else a livelock, else agreement.</summary>
internal sealed class PaxosTrace
{
    /// <summary>The number of rejections after which a duel just repeats.</summary>
    private const int RefusalsShown = 2;

    private readonly PaxosModel _model;
    private readonly SynodNode _node;
    private readonly ClusterRun<SynodProcess, SynodMessage> _run;

    private PaxosTrace(PaxosModel model)
    {
        _model = model;
        _node = model.Node();
        _run = new(PaxosModel.System(_node));
    }

    public static Trace Build(PaxosModel model)
    {
        var story = new PaxosTrace(model);
        if (model.DuelIsEndless && !model.TwoCanBeChosen)
        {
            return story.RunDuel();
        }

        // The run starts midway: proposer 1's round 1 is still in flight, and proposer 2 overtakes it with round 2.
        story.RunBothPhases(story._node.SecondProposer);
        story.FinishRoundOne();
        return story.End();
    }

    private Trace RunDuel()
    {
        var lower = _node.FirstProposer;
        var higher = _node.SecondProposer;
        for (var i = 0; i < RefusalsShown; i++)
        {
            RunPhase(higher);
            Refuse(lower);
            (lower, higher) = (higher, lower);
        }

        // The duel starts with rounds 1 and 2, and each rejection starts one more.
        return _run.Trace.With(
            higher,
            TraceEventKind.Violation,
            $"Rounds 1 to {RefusalsShown + 2} have started, nothing is chosen, and this can go on forever.");
    }

    /// <summary>Runs the proposer's Prepare phase, and then its Accept phase.</summary>
    private void RunBothPhases(int proposer)
    {
        RunPhase(proposer);
        RunPhase(proposer);
    }

    /// <summary>Delivers the proposer's requests for its current round, and the acceptors' responses.</summary>
    private void RunPhase(int proposer)
    {
        var round = _run.State.Nodes[proposer].Round;
        for (var i = 0; i < _model.Acceptors && !IsDone(proposer); i++)
        {
            _run.TryDeliver(proposer, i, request => request.Round == round);
            _run.TryDeliver(i, proposer);
        }
    }

    /// <summary>Has one acceptor reject the proposer, which then starts a higher round.</summary>
    private void Refuse(int proposer)
    {
        for (var i = _model.Acceptors - 1; i >= 0; i--)
        {
            var promised = _run.State.Nodes[i].Round;
            if (_run.TryDeliver(proposer, i, request => request.Round < promised))
            {
                _run.Deliver(i, proposer);
                return;
            }
        }
    }

    /// <summary>Delivers the remaining round 1 messages, after which proposer 1 may retry.</summary>
    private void FinishRoundOne()
    {
        var proposer = _node.FirstProposer;
        for (var i = 0; i < _model.Acceptors && !IsDone(proposer); i++)
        {
            _run.TryDeliver(proposer, i);
            _run.TryDeliver(i, proposer);
            _run.TryTake(new ClusterAction(ClusterActionKind.FireTimer, proposer));
            if (_run.State.Nodes[proposer].Round > 1)
            {
                RunBothPhases(proposer);
                return;
            }
        }
    }

    private Trace End()
    {
        var first = _run.State.Nodes[_node.FirstProposer].Chosen;
        var second = _run.State.Nodes[_node.SecondProposer].Chosen;
        if (PaxosModel.TwoAreChosen(_node, _run.State))
        {
            return _run.Trace.With(
                _node.SecondProposer, TraceEventKind.Violation, $"Two values are chosen: {first} and {second}.");
        }

        var chosen = first == SynodProcess.NoValue ? second : first;
        var ending = chosen == SynodProcess.NoValue
            ? "No value is chosen so far: proposer 2 has no majority of promises."
            : $"One value is chosen, {chosen}, and no majority can choose another one.";
        return _run.Trace.With(_node.SecondProposer, TraceEventKind.Local, ending);
    }

    private bool IsDone(int proposer) => _run.State.Nodes[proposer].Chosen != SynodProcess.NoValue;
}
