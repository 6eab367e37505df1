using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>The replicated state machine: one integer, plus each client's last applied command.</summary>
/// <param name="Value">The register's value; initially 0.</param>
/// <param name="Sessions">Each client's last applied command, sorted by client.</param>
public sealed record RaftRegister(long Value, Sequence<RaftSession> Sessions)
{
    /// <summary>The register before any command.</summary>
    public static RaftRegister Empty { get; } = new(0, []);

    /// <summary>Returns a client's last applied command, or null if it has none.</summary>
    /// <param name="client">The client's process index.</param>
    public RaftSession? Find(int client)
    {
        foreach (var session in Sessions)
        {
            if (session.Client == client)
            {
                return session;
            }
        }

        return null;
    }

    /// <summary>Returns the register after applying a command.</summary>
    /// <param name="deduplicate">Whether to skip a command whose serial number was already applied.</param>
    public RaftRegister Do(in RaftCommand command, bool deduplicate)
    {
        if (command.Kind == RaftCommandKind.NoOp || (deduplicate && HasApplied(command)))
        {
            return this;
        }

        var value = command.Kind == RaftCommandKind.Add ? Value + command.Value : command.Value;
        return new RaftRegister(value, With(new RaftSession(command.Client, command.Serial, value)));
    }

    private bool HasApplied(in RaftCommand command) =>
        Find(command.Client) is { } last && last.Serial >= command.Serial;

    private Sequence<RaftSession> With(RaftSession session)
    {
        var index = 0;
        while (index < Sessions.Count && Sessions[index].Client < session.Client)
        {
            index++;
        }

        var hasSession = index < Sessions.Count && Sessions[index].Client == session.Client;
        return hasSession ? Sessions.With(index, session) : Sequence.Over(Sessions.Items.Insert(index, session));
    }
}

/// <summary>A client's last applied command and its result, used to deduplicate retries.</summary>
/// <param name="Client">The client's process index.</param>
/// <param name="Serial">The command's serial number.</param>
/// <param name="Result">The command's result.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RaftSession(int Client, int Serial, long Result);
