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
    private const int None = 0;
    private const int Prepare = 1;
    private const int Commit = 2;
    private const int Abort = 3;

    private static readonly string[] Verbs = ["", "prepare", "commit", "abort"];
    private static readonly string[] Done = ["open", "prepared", "committed", "aborted"];

    public override TransferState Initial => new(
        Sequence.Repeat(shards + 1, None), Sequence.Repeat(shards + 1, None), Down: 0, Crashes: 2, Losses: 2);

    public override ImmutableArray<Promise<TransferState>> Promises =>
    [
        new(
            "atomic",
            state => shards == 1 || state.Phases[Coordinator] != Abort || state.Flying[2] == Commit
                || (state.Phases[1] == Commit) == (state.Phases[2] == Commit),
            _ => "S1 has taken $10 from account A, and no one will tell S2 to add them to account B."),
    ];

    private bool IsTwoPhase => hasTwoPhases && shards > 1;

    public override void Begin(TraceWriter writer)
    {
        foreach (var shard in Enumerable.Range(1, shards))
        {
            var accounts = shards == 1 ? "accounts A and B" : shard == 1 ? "account A" : "account B";
            writer.AddEvent(shard, $"S{shard} has {accounts}.");
        }
    }

    public override IEnumerable<StateChange> Shown(TransferState state, int lane)
    {
        var phase = state.Phases[lane];
        StateChange a = new("A", phase == Commit ? "$90" : "$100"), b = new("B", phase == Commit ? "$110" : "$100");
        if (lane == Coordinator)
        {
            return [new("transfer", !IsTwoPhase && phase == Abort ? "forgotten" : Done[phase])];
        }

        if (shards == 1)
        {
            return [a, b];
        }

        return [lane == 1 ? a : b, new("transfer", Done[phase])];
    }

    public override IEnumerable<GuardedCommand<TransferState>> Commands(TransferState state)
    {
        if (state.Phases.Skip(1).All(phase => phase == Commit) || state.Phases.All(phase => phase == Abort))
        {
            return [];
        }

        return
        [
            .. Enumerable.Range(1, shards).SelectMany(shard => Requests(state, shard)),
            .. IsTwoPhase && state.Phases[Coordinator] == None && !IsDown(state, Coordinator)
                ? [Decide(state)]
                : (GuardedCommand<TransferState>[])[],
            .. Enumerable.Range(0, shards + 1).Select(lane => Fault(state, lane)),
        ];
    }

    private static bool IsDown(TransferState state, int lane) => (state.Down & (1 << lane)) != 0;

    /// <summary>Returns the request that the coordinator must send to a shard next, if any.</summary>
    private int GetNextRequest(TransferState state, int shard) =>
        (state.Phases[Coordinator], state.Phases[shard]) switch
        {
            _ when IsDown(state, Coordinator) => None,
            (None, None) when !IsTwoPhase => shard == 1 || state.Phases[1] == Commit ? Commit : None,
            _ when !IsTwoPhase => None,
            (None, None) => Prepare,
            var (decision, phase) => decision == phase ? None : decision,
        };

    private IEnumerable<GuardedCommand<TransferState>> Requests(TransferState state, int shard)
    {
        var flying = state.Flying[shard];
        var message = $"S{shard}";
        if (flying == None)
        {
            if (GetNextRequest(state, shard) is var owed and not None)
            {
                var asks = $"the {Lanes[Coordinator].Id} asks S{shard} to {Verbs[owed]}";
                var next = state with { Flying = state.Flying.With(shard, owed) };
                yield return Can(asks, next, writer => writer.Send(Coordinator, message, Sentence(asks)));
            }

            yield break;
        }

        var gone = state with { Flying = state.Flying.With(shard, None) };
        var name = $"S{shard} {Verbs[flying]}s";
        var lost = $"the request to S{shard} is lost";
        yield return IsDown(state, shard)
            ? Cannot(name, state, $"S{shard} is down.")
            : Can(name, gone with { Phases = state.Phases.With(shard, flying) }, writer =>
            {
                writer.Receive(shard, message, $"S{shard} {DescribeAction(flying, shard)}.");
                if (!IsDown(state, Coordinator))
                {
                    var hears = $"The {Lanes[Coordinator].Id} knows that S{shard} has {Done[flying]}.";
                    writer.Exchange(shard, Coordinator, $"S{shard} confirms.", hears);
                }
            });
        yield return state.Losses == 0
            ? Cannot(lost, state, "This run has lost two messages, and that's its limit.")
            : Can(lost, gone with { Losses = state.Losses - 1 }, t => t.Drop(shard, message, Sentence(lost)));
    }

    private string DescribeAction(int request, int shard) => request switch
    {
        Prepare => "locks its account, and logs that it's prepared",
        Abort => "aborts, and leaves its account as it was",
        _ when shards == 1 => "commits both changes with one log record",
        _ => shard == 1 ? "takes $10 from account A, and commits" : "adds $10 to account B, and commits",
    };

    private static GuardedCommand<TransferState> Decide(TransferState state)
    {
        var isReady = state.Phases.Skip(1).All(phase => phase == Prepare);
        return Can(
            isReady ? "the coordinator logs that the transfer commits" : "the coordinator stops waiting, and aborts",
            state with { Phases = state.Phases.With(Coordinator, isReady ? Commit : Abort) },
            Coordinator,
            isReady ? TraceEventKind.Local : TraceEventKind.Timer);
    }

    /// <summary>
    /// Crashes or restarts a node. A coordinator that crashes before logging a decision never commits.
    /// </summary>
    private GuardedCommand<TransferState> Fault(TransferState state, int lane)
    {
        var who = lane == Coordinator ? $"the {Lanes[lane].Id}" : $"S{lane}";
        var next = state with { Down = state.Down ^ (1 << lane) };
        var phases = lane == Coordinator && state.Phases[lane] == None ? state.Phases.With(lane, Abort) : state.Phases;
        var name = $"{who} crashes";
        if (IsDown(state, lane))
        {
            return Can($"{who} restarts", next, lane, TraceEventKind.Restart);
        }

        if (state.Crashes == 0)
        {
            return Cannot(name, state, "This run has had two crashes, and that's its limit.");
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
