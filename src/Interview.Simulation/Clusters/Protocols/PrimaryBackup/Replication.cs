using Interview.Simulation.Formulas;

namespace Interview.Simulation.Clusters.Protocols.PrimaryBackup;

/// <summary>A replica's message and timer handlers.</summary>
internal sealed class Replication(ReplicationOptions options)
{
    public Replica OnMessage(
        int self, Replica state, int from, in ReplicationMessage message, Effects<ReplicationMessage> effects) =>
        message.Kind switch
        {
            ReplicationMessageKind.Write when state.IsPrimary => Write(self, state, message.Number, effects),
            ReplicationMessageKind.Ship => OnShip(state, from, message, effects),
            ReplicationMessageKind.Holds when state.IsPrimary && message.Epoch == state.Epoch =>
                AcknowledgeWrites(RecordAck(state, from, message.Number), effects),
            ReplicationMessageKind.Refuse when message.Epoch > state.Epoch => StepDown(state, effects),
            ReplicationMessageKind.Seal => Seal(state, from, message.Epoch, effects),
            ReplicationMessageKind.Promote => Promote(self, state, message.Epoch, effects),
            _ => state,
        };

    /// <summary>Makes a replica the primary.</summary>
    public Replica Lead(Replica state, Effects<ReplicationMessage> effects)
    {
        var primary = state with
        {
            IsPrimary = true,
            Held = Sequence.Repeat(options.Replicas, 0),
            Answered = state.Log.Count,
        };
        SetHeartbeat(effects);
        return primary;
    }

    public Replica SendHeartbeat(Replica state, Effects<ReplicationMessage> effects)
    {
        if (state.IsPrimary)
        {
            effects.Send(options.Monitor, new(ReplicationMessageKind.Heartbeat, state.Epoch));
            SetHeartbeat(effects);
        }

        return state;
    }

    private Replica Write(int self, Replica state, int number, Effects<ReplicationMessage> effects)
    {
        var written = state with { Log = state.Log.Add(number) };
        Ship(self, written, effects);
        return AcknowledgeWrites(written, effects);
    }

    private void Ship(int self, Replica state, Effects<ReplicationMessage> effects)
    {
        for (var other = 0; other < options.Replicas; other++)
        {
            if (other != self)
            {
                effects.Send(other, new(ReplicationMessageKind.Ship, state.Epoch, state.Log.Count, state.Log));
            }
        }
    }

    /// <summary>
    /// Handles a shipped log. A newer epoch's log replaces the local one, which can have unacknowledged writes.
    /// </summary>
    private static Replica OnShip(
        Replica state, int from, in ReplicationMessage message, Effects<ReplicationMessage> effects)
    {
        if (message.Epoch < state.Epoch)
        {
            effects.Send(from, new(ReplicationMessageKind.Refuse, state.Epoch));
            return state;
        }

        if (state.IsPrimary && message.Epoch == state.Epoch)
        {
            return state;
        }

        effects.Send(from, new(ReplicationMessageKind.Holds, message.Epoch, message.Number));
        var isNewerLog = message.Epoch > state.LogEpoch || message.Number > state.Log.Count;
        if (!isNewerLog)
        {
            return state;
        }

        return StepDown(new Replica(message.Epoch, message.Epoch, message.Log), effects);
    }

    private static Replica RecordAck(Replica state, int from, int count) =>
        count > state.Held[from] ? state with { Held = state.Held.With(from, count) } : state;

    private Replica AcknowledgeWrites(Replica state, Effects<ReplicationMessage> effects)
    {
        var answered = state.Answered;
        while (answered < state.Log.Count && state.Held.Count(length => length > answered) >= options.RequiredAcks)
        {
            effects.Send(options.Client, new(ReplicationMessageKind.Written, state.Epoch, state.Log[answered]));
            answered++;
        }

        return answered == state.Answered ? state : state with { Answered = answered };
    }

    private static Replica StepDown(Replica state, Effects<ReplicationMessage> effects)
    {
        effects.CancelTimer(PrimaryBackupNode.HeartbeatTimer);
        return new Replica(state.Epoch, state.LogEpoch, state.Log);
    }

    private Replica Seal(Replica state, int from, int epoch, Effects<ReplicationMessage> effects)
    {
        if (epoch < state.Epoch)
        {
            return state;
        }

        effects.Send(from, new(ReplicationMessageKind.Sealed, state.LogEpoch, state.Log.Count));
        if (!options.IsFenced)
        {
            return state;
        }

        return StepDown(state with { Epoch = epoch }, effects);
    }

    private Replica Promote(int self, Replica state, int epoch, Effects<ReplicationMessage> effects)
    {
        if (epoch < state.Epoch || state.IsPrimary)
        {
            return state;
        }

        var candidate = options.IsFenced ? state with { Epoch = epoch, LogEpoch = epoch } : state;
        var promoted = Lead(candidate, effects);
        effects.Note($"S{self + 1} is promoted with {ProseNumber.Count(state.Log.Count, "write")}.");
        Ship(self, promoted, effects);
        return promoted;
    }

    private void SetHeartbeat(Effects<ReplicationMessage> effects)
    {
        if (options.HeartbeatMicroseconds > 0)
        {
            effects.SetTimer(
                PrimaryBackupNode.HeartbeatTimer, options.HeartbeatMicroseconds, options.HeartbeatMicroseconds);
        }
    }
}
