using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Hashes Raft states and messages.</summary>
internal static class RaftDigest
{
    public static void Add(Fingerprint digest, RaftProcess process)
    {
        if (process is RaftClient client)
        {
            digest.Add(client.Done).Add(client.Target).Add(client.Tries);
            return;
        }

        var server = (RaftServer)process;
        server.Log.AddTo(digest);
        digest.Add(server.Term).Add(server.VotedFor)
            .Add((int)server.Role).Add(server.Commit).Add(server.Leader).Add(server.Votes)
            .Add(server.HearsLeader ? 1 : 0);
        Add(digest, server.Register);
        if (server.Leadership is { } leadership)
        {
            Add(digest, leadership);
        }
    }

    public static void Add(Fingerprint digest, RaftMessage message)
    {
        // The first number added for a message identifies its type.
        switch (message)
        {
            case VoteRequest request:
                digest.Add(0).Add(request.Term).Add(request.LastTerm).Add(request.LastIndex)
                    .Add(request.IsTrial ? 1 : 0);
                break;
            case VoteReply reply:
                digest.Add(1).Add(reply.Term).Add(reply.IsGranted ? 1 : 0).Add(reply.IsTrial ? 1 : 0);
                break;
            case AppendRequest request:
                Add(digest, request);
                break;
            case AppendReply reply:
                digest.Add(3).Add(reply.Term).Add(reply.IsAccepted ? 1 : 0).Add(reply.Index).Add(reply.Round)
                    .Add(reply.SentAt);
                break;
            case ClientRequest request:
                Add(digest.Add(4), request.Command);
                break;
            case ClientReply reply:
                digest.Add(5).Add(reply.Serial).Add(reply.Value);
                break;
            case ClientRefusal refusal:
                digest.Add(6).Add(refusal.Serial).Add(refusal.Leader);
                break;
            default:
                throw new InvalidOperationException($"{message.GetType().Name} isn't a Raft message.");
        }
    }

    private static void Add(Fingerprint digest, AppendRequest message)
    {
        // The 2 identifies the message type.
        digest.Add(2).Add(message.Term).Add(message.PreviousIndex).Add(message.PreviousTerm).Add(message.Commit)
            .Add(message.Round).Add(message.SentAt).Add(message.Entries.Count);
        foreach (var entry in message.Entries)
        {
            Add(digest.Add(entry.Term), entry.Command);
        }
    }

    private static void Add(Fingerprint digest, RaftCommand command) =>
        digest.Add((int)command.Kind).Add(command.Value).Add(command.Client).Add(command.Serial);

    private static void Add(Fingerprint digest, RaftLeadership leadership)
    {
        digest.Add(leadership.Round).Add(leadership.Reads.Count);
        foreach (var progress in leadership.Progress)
        {
            digest.Add(progress.Next).Add(progress.Match).Add(progress.Round).Add(progress.ConfirmedAt);
        }

        foreach (var read in leadership.Reads)
        {
            digest.Add(read.Client).Add(read.Serial).Add(read.Round);
        }
    }

    private static void Add(Fingerprint digest, RaftRegister register)
    {
        digest.Add(register.Value).Add(register.Sessions.Count);
        foreach (var session in register.Sessions)
        {
            digest.Add(session.Client).Add(session.Serial).Add(session.Result);
        }
    }
}
