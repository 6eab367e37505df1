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
            case Replica one:
                into.Add(new StateChange("role", one.IsPrimary ? "primary" : "backup"));
                into.Add(new StateChange("epoch", Text($"{one.Epoch}")));
                into.Add(new StateChange("log", one.Log.Count == 0 ? "empty" : string.Join(' ', one.Log)));
                break;
            case Monitor one:
                into.Add(new StateChange("primary", Text($"S{one.Primary + 1}")));
                into.Add(new StateChange("epoch", Text($"{one.Epoch}")));
                break;
            case ReplicationClient one:
                into.Add(new StateChange("sent", Text($"{one.Sent}")));
                into.Add(new StateChange("acknowledged", Text($"{one.Acknowledged.Count}")));
                break;
        }
    }

    private static string Writes(in ReplicationMessage message) => ProseNumber.Count(message.Number, "write");
}
