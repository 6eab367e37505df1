using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;
using static Interview.Simulation.InvariantText;

namespace Interview.Simulation.Clusters.Protocols.PrimaryBackup;

/// <summary>Trace text for the primary-backup protocol.</summary>
internal static class ReplicationText
{
    public static string DescribeMessage(in ReplicationMessage message) => message.Kind switch
    {
        ReplicationMessageKind.Write => Text($"write {message.Number}"),
        ReplicationMessageKind.Written => Text($"the acknowledgement of write {message.Number}"),
        ReplicationMessageKind.Ship => Text($"a log of {Writes(message)} in epoch {message.Epoch}"),
        ReplicationMessageKind.Holds => Text($"that it has {Writes(message)} of epoch {message.Epoch}"),
        ReplicationMessageKind.Refuse => Text($"a refusal: epoch {message.Epoch} has begun"),
        ReplicationMessageKind.Heartbeat => "a heartbeat",
        ReplicationMessageKind.Seal => Text($"the beginning of epoch {message.Epoch}"),
        ReplicationMessageKind.Sealed => $"that its log has {Writes(message)}",
        ReplicationMessageKind.Promote => Text($"its promotion to primary of epoch {message.Epoch}"),
        _ => Text($"that S{message.Number + 1} is the primary"),
    };

    public static void DescribeState(ReplicationProcess state, ICollection<StateChange> into)
    {
        switch (state)
        {
            case Replica replica:
                into.Add(new StateChange("role", replica.IsPrimary ? "primary" : "backup"));
                into.Add(new StateChange("epoch", Text($"{replica.Epoch}")));
                into.Add(new StateChange("log", replica.Log.Count == 0 ? "empty" : string.Join(' ', replica.Log)));
                break;
            case Monitor monitor:
                into.Add(new StateChange("primary", Text($"S{monitor.Primary + 1}")));
                into.Add(new StateChange("epoch", Text($"{monitor.Epoch}")));
                break;
            case ReplicationClient client:
                into.Add(new StateChange("sent", Text($"{client.Sent}")));
                into.Add(new StateChange("acknowledged", Text($"{client.Acknowledged.Count}")));
                break;
        }
    }

    private static string Writes(in ReplicationMessage message) => ProseNumber.Count(message.Number, "write");
}
