namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Handles client requests on a Raft server.</summary>
internal sealed class RaftRequests(RaftOptions options, RaftReplication replication)
{
    public RaftServer OnRequest(RaftStep step, RaftServer server, ClientRequest request)
    {
        var command = request.Command;
        if (server.Role != RaftRole.Leader)
        {
            step.Effects.Send(step.From, new ClientRefusal(command.Serial, server.Leader));
            return server;
        }

        if (command.Kind == RaftCommandKind.Read)
        {
            return RaftReads.OnRead(options, step, server, command.Serial, replication);
        }

        if (options.Deduplicate && server.Register.Find(command.Client) is { } last && last.Serial >= command.Serial)
        {
            step.Effects.Send(step.From, new ClientReply(last.Serial, last.Result));
            return server;
        }

        if (options.Deduplicate && IsWaiting(server, command))
        {
            return server;
        }

        var leader = replication.Append(step.Self, server, command, step.Effects);
        replication.Replicate(step.Self, leader, step.At, step.Effects);

        // A single server commits immediately, which can unblock reads waiting for the term's first entry.
        return RaftReads.Answer(options, step.Self, leader, step.Effects);
    }

    /// <summary>
    /// Whether the command is already pending in this term. An earlier term's entry can't be committed directly, so the
    /// command is appended again and applied once.
    /// </summary>
    private static bool IsWaiting(RaftServer leader, RaftCommand command)
    {
        foreach (var entry in leader.Log.After(leader.Commit))
        {
            if (entry.Term == leader.Term
                && entry.Command.Client == command.Client
                && entry.Command.Serial == command.Serial)
            {
                return true;
            }
        }

        return false;
    }
}
