using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.CrossShard;

/// <summary>
/// The <c>cross-shard</c> state machine: a $10 transfer, with up to two crashes and two lost requests.
/// </summary>
/// <remarks>
/// The coordinator retries lost requests. It has a log only with two-phase commit. Otherwise, a crash makes it forget
/// the transfer.
/// </remarks>
internal sealed class TransferSystem(int shards, bool hasTwoPhases) : GuardedSystem<TransferState>(
[
    new(shards == 1 ? "client" : "coordinator", "coordinator"),
    .. Enumerable.Range(1, shards).Select(shard => new Lane($"S{shard}", "shard")),
])
{
    private const int Coordinator = 0;
    private const int FirstShard = 1;
    private const int SecondShard = 2;

    // Each value is both a request and the phase that it leads to, and is an index into Verbs and PhaseNames.
    private const int None = 0;
    private const int Prepare = 1;
    private const int Commit = 2;
    private const int Abort = 3;

    private static readonly string[] Verbs = ["", "prepare", "commit", "abort"];
    private static readonly string[] PhaseNames = ["open", "prepared", "committed", "aborted"];

    public override TransferState Initial => new(
        Sequence.Repeat(shards + 1, None), Sequence.Repeat(shards + 1, None), Down: 0, Crashes: 2, Losses: 2);

    public override ImmutableArray<StateInvariant<TransferState>> Promises =>
    [
        new(
            "atomic",
            state => shards == 1 || !IsAbandonedHalfway(state),
            _ => "S1 has taken $10 from account A, and no one will tell S2 to add it to account B."),
    ];

    private bool IsTwoPhase => hasTwoPhases && shards > 1;

    public override void Begin(TraceWriter writer)
    {
        if (shards == 1)
        {
            writer.AddEvent(FirstShard, "S1 has accounts A and B.");
            return;
        }

        writer.AddEvent(FirstShard, "S1 has account A.");
        writer.AddEvent(SecondShard, "S2 has account B.");
    }

    public override IEnumerable<StateChange> Shown(TransferState state, int lane)
    {
        var phase = state.Phases[lane];
        if (lane == Coordinator)
        {
            return [new("transfer", !IsTwoPhase && phase == Abort ? "forgotten" : PhaseNames[phase])];
        }

        var accountA = new StateChange("A", phase == Commit ? "$90" : "$100");
        var accountB = new StateChange("B", phase == Commit ? "$110" : "$100");
        if (shards == 1)
        {
            return [accountA, accountB];
        }

        return [lane == FirstShard ? accountA : accountB, new("transfer", PhaseNames[phase])];
    }

    public override IEnumerable<GuardedCommand<TransferState>> Commands(TransferState state)
    {
        if (AreAllShardsIn(state, Commit) || state.Phases.All(phase => phase == Abort))
        {
            return [];
        }

        var commands = Enumerable.Range(1, shards).SelectMany(shard => Requests(state, shard)).ToList();
        if (IsTwoPhase && state.Phases[Coordinator] == None && !IsDown(state, Coordinator))
        {
            commands.Add(Decide(state));
        }

        commands.AddRange(Enumerable.Range(0, shards + 1).Select(lane => CrashOrRestart(state, lane)));
        return commands;
    }

    private static bool IsDown(TransferState state, int lane) => (state.Down & (1 << lane)) != 0;

    private static bool AreAllShardsIn(TransferState state, int phase) =>
        state.Phases.Skip(FirstShard).All(shardPhase => shardPhase == phase);

    /// <summary>Determines whether only one of two shards has committed, and no one will tell the other to.</summary>
    private static bool IsAbandonedHalfway(TransferState state)
    {
        var hasFirstCommitted = state.Phases[FirstShard] == Commit;
        var hasSecondCommitted = state.Phases[SecondShard] == Commit;
        var isAbandoned = state.Phases[Coordinator] == Abort && state.Flying[SecondShard] != Commit;
        return isAbandoned && hasFirstCommitted != hasSecondCommitted;
    }

    /// <summary>Returns the request that the coordinator must send to a shard next, if any.</summary>
    private int GetNextRequest(TransferState state, int shard)
    {
        if (IsDown(state, Coordinator))
        {
            return None;
        }

        var decision = state.Phases[Coordinator];
        var phase = state.Phases[shard];
        var isOpen = decision == None && phase == None;
        if (!IsTwoPhase)
        {
            // The shards commit one after the other.
            var isShardsTurn = shard == FirstShard || state.Phases[FirstShard] == Commit;
            return isOpen && isShardsTurn ? Commit : None;
        }

        if (isOpen)
        {
            return Prepare;
        }

        return decision == phase ? None : decision;
    }

    private IEnumerable<GuardedCommand<TransferState>> Requests(TransferState state, int shard)
    {
        var message = $"S{shard}";
        if (state.Flying[shard] == None)
        {
            var request = GetNextRequest(state, shard);
            if (request != None)
            {
                var name = $"the {Lanes[Coordinator].Id} asks S{shard} to {Verbs[request]}";
                var next = state with { Flying = state.Flying.With(shard, request) };
                yield return Can(name, next, writer =>
                {
                    writer.Send(Coordinator, shard, message, Sentence(name));
                    writer.SetMessageLabel(Verbs[request]);
                });
            }

            yield break;
        }

        yield return DeliverRequest(state, shard, message);
        yield return LoseRequest(state, shard, message);
    }

    private GuardedCommand<TransferState> DeliverRequest(TransferState state, int shard, string message)
    {
        var request = state.Flying[shard];
        var name = $"S{shard} {Verbs[request]}s";
        if (IsDown(state, shard))
        {
            return Cannot(name, state, $"S{shard} is down.", shard);
        }

        var next = state with { Flying = state.Flying.With(shard, None), Phases = state.Phases.With(shard, request) };
        return Can(name, next, writer =>
        {
            writer.Receive(shard, message, $"S{shard} {DescribeAction(request, shard)}.");
            if (!IsDown(state, Coordinator))
            {
                var receiveText = $"The {Lanes[Coordinator].Id} knows that S{shard} has {PhaseNames[request]}.";
                writer.Exchange(shard, Coordinator, $"S{shard} confirms.", receiveText);
            }
        });
    }

    private static GuardedCommand<TransferState> LoseRequest(TransferState state, int shard, string message)
    {
        var name = $"the request to S{shard} is lost";
        if (state.Losses == 0)
        {
            return Cannot(
                name, state, "This run has lost two messages, and that's its limit.", shard, TraceEventKind.Drop);
        }

        var next = state with { Flying = state.Flying.With(shard, None), Losses = state.Losses - 1 };
        return Can(name, next, writer => writer.Drop(shard, message, Sentence(name)));
    }

    private string DescribeAction(int request, int shard) => request switch
    {
        Prepare => "locks its account, and logs that it's prepared",
        Abort => "aborts, and leaves its account unchanged",
        _ when shards == 1 => "commits both changes with one log record",
        _ => shard == FirstShard ? "takes $10 from account A, and commits" : "adds $10 to account B, and commits",
    };

    private static GuardedCommand<TransferState> Decide(TransferState state)
    {
        if (AreAllShardsIn(state, Prepare))
        {
            var committed = state with { Phases = state.Phases.With(Coordinator, Commit) };
            return Can("the coordinator logs that the transfer commits", committed, Coordinator, TraceEventKind.Local);
        }

        var aborted = state with { Phases = state.Phases.With(Coordinator, Abort) };
        return Can("the coordinator stops waiting, and aborts", aborted, Coordinator, TraceEventKind.Timer);
    }

    /// <summary>
    /// Crashes or restarts a node. A coordinator that crashes before logging a decision never commits.
    /// </summary>
    private GuardedCommand<TransferState> CrashOrRestart(TransferState state, int lane)
    {
        var who = lane == Coordinator ? $"the {Lanes[lane].Id}" : $"S{lane}";
        var next = state with { Down = state.Down ^ (1 << lane) };
        var name = $"{who} crashes";
        if (IsDown(state, lane))
        {
            return Can($"{who} restarts", next, lane, TraceEventKind.Restart);
        }

        if (state.Crashes == 0)
        {
            return Cannot(
                name, state, "This run has had two crashes, and that's its limit.", lane, TraceEventKind.Crash);
        }

        var phases = state.Phases;
        if (lane == Coordinator && phases[lane] == None)
        {
            phases = phases.With(lane, Abort);
        }

        return Can(name, next with { Phases = phases, Crashes = state.Crashes - 1 }, lane, TraceEventKind.Crash);
    }
}

/// <summary>The progress of a transfer.</summary>
/// <param name="Phases">By lane: what the coordinator has decided, and what each shard has done.</param>
/// <param name="Flying">By lane: the request that's in flight to it.</param>
/// <param name="Down">A bit for each lane that's down.</param>
/// <param name="Crashes">The number of crashes left.</param>
/// <param name="Losses">How many more requests may be lost.</param>
internal sealed record TransferState(Sequence<int> Phases, Sequence<int> Flying, int Down, int Crashes, int Losses)
    : IDigested
{
    public void AddTo(Fingerprint digest) => digest.AddAll(Phases).AddAll(Flying).Add(Down).Add(Crashes).Add(Losses);
}
