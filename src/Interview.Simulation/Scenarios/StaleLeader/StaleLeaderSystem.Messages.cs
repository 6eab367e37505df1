using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.StaleLeader;

/// <content>The delivery or loss of an in-flight message.</content>
internal sealed partial class StaleLeaderSystem
{
    private GuardedCommand<StaleLeaderState> Deliver(StaleLeaderState state)
    {
        var delivered = state with { UnderWay = StaleLeaderMessage.None };
        var leader = state.NewLeads ? S2 : S1;
        var name = Lanes[leader].Id;
        return state.UnderWay switch
        {
            StaleLeaderMessage.VoteRequest => Can("S3 votes for S2", delivered with { NewLeads = true }, writer =>
            {
                writer.Receive(S3, "message", "S3 gets the request and votes for S2.");
                if (model.HasFiveServers)
                {
                    writer.Exchange(S5, S2, "S5 votes for S2, too.", "S2 gets the vote of S5.", label: "vote");
                }

                writer.Exchange(
                    S3, S2, "S3 sends its vote.", $"S2 leads term 2 with {model.WinningVotes}.", label: "vote");
            }),
            StaleLeaderMessage.Write => Can(
                $"{name} stores the new value with a majority",
                delivered with { IsStored = true, UnderWay = StaleLeaderMessage.Acknowledgement },
                writer => Store(writer, state, leader)),
            _ => Can("the writer learns that its write is done", delivered with { IsAcknowledged = true }, writer =>
            {
                writer.Receive(Writer, "message", "The writer gets the acknowledgment.");
                writer.AddEvent(Writer, TraceEventKind.Return, "The write is done.");
            }),
        };
    }

    private void Store(TraceWriter writer, StaleLeaderState state, int leader)
    {
        var name = Lanes[leader].Id;
        writer.Receive(leader, "message", $"{name} stores the new value.");
        int[] servers = model.HasFiveServers ? [S1, S2, S3, S4, S5] : [S1, S2, S3];
        foreach (var other in servers)
        {
            var isCutOff = state.IsCut && (other is S1 or S4);
            if (other != leader && !isCutOff)
            {
                writer.Exchange(
                    leader,
                    other,
                    $"{name} sends the new value to {Lanes[other].Id}.",
                    $"{Lanes[other].Id} stores it.", label: "new value");
            }
        }

        writer.Send(leader, Writer, "message", $"{name} has a majority and acknowledges the write.");
        writer.SetMessageLabel("write");
    }

    private static GuardedCommand<StaleLeaderState> Lose(StaleLeaderState state)
    {
        var (what, lane) = state.UnderWay switch
        {
            StaleLeaderMessage.VoteRequest => ("the vote request from S2", S3),
            StaleLeaderMessage.Write => ("the write", state.NewLeads ? S2 : S1),
            _ => ("the acknowledgment", Writer),
        };
        var name = $"{what} is lost";
        if (state.Losses == 0)
        {
            return Cannot(name, state, "This run can lose only one message.", lane, TraceEventKind.Drop);
        }

        return Can(name, state with { UnderWay = StaleLeaderMessage.None, Losses = 0 }, writer =>
            writer.Drop(lane, "message", Sentence(name)));
    }
}
