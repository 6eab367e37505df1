using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ClusterSize;

/// <summary>Builds the trace of node failures, a write to all voters, and the last voter's effect.</summary>
internal static class ClusterSizeTrace
{
    private const int Client = 0;

    public static Trace Build(ClusterSizeModel model)
    {
        var trace = new TraceBuilder(
        [
            new Lane("client", "client"),
            .. Enumerable.Range(1, model.Nodes).Select(i => new Lane($"N{i}", i <= model.Voters ? "voter" : "spare")),
        ]);
        for (var node = model.Nodes; node > 0; node--)
        {
            // Voters go down first, starting with the highest-numbered one. The spare goes down last.
            var crashOrder = node > model.Voters ? model.Nodes : model.Voters - node + 1;
            if (crashOrder <= model.Down)
            {
                trace.Add(node, TraceEventKind.Crash, $"N{node} goes down.", new StateChange("up", "no"));
            }
        }

        for (var voter = 1; voter <= model.Voters; voter++)
        {
            Ask(trace, voter, isUp: voter <= model.VotersUp);
        }

        for (var spare = model.Voters + 1; spare <= model.Nodes; spare++)
        {
            Copy(trace, spare, isUp: model.Down < model.Nodes);
        }

        End(trace, model);
        return trace.Build();
    }

    private static void End(TraceBuilder trace, ClusterSizeModel model)
    {
        var answers = $"{model.VotersUp} of {ProseNumber.Count(model.Voters, "voter")} answered, and a quorum is "
            + $"{model.Group.Majority.Value}";
        if (model.MajorityUp)
        {
            trace.Add(Client, TraceEventKind.Local, $"The write is acknowledged: {answers}.");
        }
        else
        {
            trace.Add(Client, TraceEventKind.Violation, $"The cluster is unavailable: {answers}.");
        }

        if (!model.LastVoterHelps)
        {
            trace.Add(Client, TraceEventKind.Violation, model.WhyHelps);
        }
    }

    /// <summary>Sends the write to a non-voting replica without waiting for an acknowledgment.</summary>
    private static void Copy(TraceBuilder trace, int spare, bool isUp)
    {
        var sent = trace.Add(
            Client, TraceEventKind.Send, $"The client sends the write to N{spare}, which has no vote.");
        if (isUp)
        {
            trace.Receive(spare, sent, $"N{spare} stores a copy.", new StateChange("stored", "yes"));
        }
        else
        {
            trace.Drop(spare, sent, $"N{spare} is down and does not get it.");
        }
    }

    private static void Ask(TraceBuilder trace, int voter, bool isUp)
    {
        var sent = trace.Add(Client, TraceEventKind.Send, $"The client sends the write to N{voter}.");
        if (!isUp)
        {
            trace.Drop(voter, sent, $"N{voter} is down and does not get it.");
            return;
        }

        trace.Receive(voter, sent, $"N{voter} stores the write.", new StateChange("stored", "yes"));
        var answered = trace.Add(voter, TraceEventKind.Send, $"N{voter} answers.");
        trace.Receive(Client, answered, $"The client gets a response from N{voter}.");
    }
}
