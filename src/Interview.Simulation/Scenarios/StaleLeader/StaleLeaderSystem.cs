using System.Collections.Immutable;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.StaleLeader;

/// <summary>The <c>stale-leader</c> state machine, with events at the configured times.</summary>
/// <param name="model">The event times, and how S1 serves reads.</param>
/// <remarks>
/// The only choices are whether S1 is partitioned and which message is lost. At equal times, the election and the end
/// of the partition come first, then the write, then the read.
/// </remarks>
internal sealed partial class StaleLeaderSystem(StaleLeaderModel model)
    : GuardedSystem<StaleLeaderState>(StaleLeaderTrace.ListLanes(model))
{
    private const int S1 = 0;
    private const int S2 = 1;
    private const int S3 = 2;
    private const int Writer = 3;
    private const int Reader = 4;
    private const int S4 = 5;
    private const int S5 = 6;

    /// <summary>The stages in time order. Ties keep the order below.</summary>
    private readonly ImmutableArray<(int AtMs, StaleLeaderPart Part)> _parts =
    [
        .. new (int AtMs, StaleLeaderPart Part)[]
        {
            (0, StaleLeaderPart.Cut), (model.ElectedAt, StaleLeaderPart.Election),
            (model.HealsAt, StaleLeaderPart.Heal), (model.CommittedAt, StaleLeaderPart.Write),
            (model.ReadAt, StaleLeaderPart.Read),
        }.OrderBy(part => part.AtMs),
    ];

    public override StaleLeaderState Initial { get; } = new(
        Stage: 0, StaleLeaderMessage.None, IsCut: false, NewLeads: false, IsStored: false, IsAcknowledged: false,
        Answer: null, IsStale: false, Losses: 1);

    public override ImmutableArray<StateInvariant<StaleLeaderState>> Promises { get; } =
    [
        new(
            "linearizable-reads",
            state => !state.IsStale,
            _ => "The read returns the old value, although the new one was acknowledged before the read began."),
    ];

    public override long? GetTime(StaleLeaderState before, StaleLeaderState after) =>
        _parts[Math.Max(after.Stage - 1, 0)].AtMs * 1000L;

    public override IEnumerable<StateChange> Shown(StaleLeaderState state, int lane) => lane switch
    {
        S1 => [new("role", S1BelievesItLeads(state) ? "leader of term 1" : "follower"), Value(S1HasNewValue(state))],
        S2 => [new("role", state.NewLeads ? "leader of term 2" : "follower"), Value(state.IsStored)],
        S4 => [Value(S1HasNewValue(state))],
        S3 or S5 => [new("voted for", state.NewLeads ? "S2" : "S1"), Value(state.IsStored)],
        Writer => [new("write", state.IsAcknowledged ? "acknowledged" : "not acknowledged")],
        _ => [new("read", state.Answer ?? "nothing yet")],
    };

    public override IEnumerable<GuardedCommand<StaleLeaderState>> Commands(StaleLeaderState state)
    {
        if (state.UnderWay != StaleLeaderMessage.None)
        {
            return [Deliver(state), Lose(state)];
        }

        if (state.Stage == _parts.Length)
        {
            return [];
        }

        var now = state with { Stage = state.Stage + 1 };
        return _parts[state.Stage].Part switch
        {
            StaleLeaderPart.Cut => Begin(now),
            StaleLeaderPart.Election => [Elect(now)],
            StaleLeaderPart.Heal => [Heal(now)],
            StaleLeaderPart.Write => [Write(now)],
            _ => [Read(now)],
        };
    }

    private static StateChange Value(bool isNew) => new("value", isNew ? "new" : "old");

    /// <summary>Determines whether S1 believes that it leads: it was never replaced, or doesn't know.</summary>
    private static bool S1BelievesItLeads(StaleLeaderState state) => state.IsCut || !state.NewLeads;

    /// <summary>Determines whether S1 has the new value, which requires that it isn't partitioned.</summary>
    private static bool S1HasNewValue(StaleLeaderState state) => state.IsStored && !state.IsCut;

    private GuardedCommand<StaleLeaderState>[] Begin(StaleLeaderState now) =>
    [
        Can($"S1 is cut off from {model.MajoritySide}", now with { IsCut = true }, writer =>
        {
            writer.AddEvent(S1, TraceEventKind.Partition, $"S1 is cut off from {model.MajoritySide}.");
            writer.SetData(new NetworkSplit([S1], model.HasFiveServers ? [S2, S3, S5] : [S2, S3]));
        }),
        Can($"S1 stays in touch with {model.MajoritySide}", now, S1, TraceEventKind.Local),
    ];

    private GuardedCommand<StaleLeaderState> Elect(StaleLeaderState now)
    {
        if (!now.IsCut)
        {
            return Can("S2 hears from S1 and doesn't start an election", now, S2, TraceEventKind.Local);
        }

        var next = now with { UnderWay = StaleLeaderMessage.VoteRequest };
        return Can("S2 starts an election and asks S3 for its vote", next, writer =>
        {
            writer.AddEvent(
                S2,
                TraceEventKind.Timer,
                $"S2 hasn't heard from a leader for {model.ElectedAt} ms and starts an election.");
            writer.Send(S2, S3, "message", "S2 asks S3 for its vote in term 2.");
            writer.SetMessageLabel("vote");
        });
    }

    private static GuardedCommand<StaleLeaderState> Heal(StaleLeaderState now)
    {
        const string Name = "S1 can reach the others again";
        if (!now.IsCut)
        {
            return Can("S1 never lost contact with the others", now, S1, TraceEventKind.Local);
        }

        return Can(Name, now with { IsCut = false }, writer =>
        {
            writer.AddEvent(S1, TraceEventKind.Heal, Sentence(Name));
            if (now.NewLeads)
            {
                writer.Exchange(S2, S1, "S2 sends S1 a heartbeat for term 2.", "S1 steps down.");
            }
        });
    }

    private static GuardedCommand<StaleLeaderState> Write(StaleLeaderState now)
    {
        if (now is { IsCut: true, NewLeads: false })
        {
            return Can("the writer finds no leader and gives up", now, Writer, TraceEventKind.Local);
        }

        var leader = now.NewLeads ? "S2" : "S1";
        return Can(
            $"the writer sends the new value to {leader}",
            now with { UnderWay = StaleLeaderMessage.Write },
            writer =>
            {
                writer.AddEvent(Writer, TraceEventKind.Invoke, "The writer writes the new value.");
                writer.Send(Writer, now.NewLeads ? S2 : S1, "message", $"The writer sends the new value to {leader}.");
                writer.SetMessageLabel("new value");
            });
    }

    private string GetReadAnswer(StaleLeaderState now)
    {
        if (!now.IsCut)
        {
            return now.IsStored ? StaleLeaderModel.NewValue : StaleLeaderModel.OldValue;
        }

        var needsMajority = model.Mode == StaleLeaderScenario.ReadIndex;
        var hasLeaseExpired = model.UsesLease && !model.LeaseLasts;
        return needsMajority || hasLeaseExpired ? StaleLeaderModel.NoAnswer : StaleLeaderModel.OldValue;
    }

    private GuardedCommand<StaleLeaderState> Read(StaleLeaderState now)
    {
        var answer = GetReadAnswer(now);
        var isStale = answer == StaleLeaderModel.OldValue && now.IsAcknowledged;
        return Can("the reader asks S1", now with { Answer = answer, IsStale = isStale }, writer =>
        {
            writer.AddEvent(Reader, TraceEventKind.Invoke, "The reader reads.");
            var reaction = S1BelievesItLeads(now)
                ? "S1 believes that it's the leader."
                : "S1 knows that it's no longer the leader, and asks S2.";
            writer.Exchange(Reader, S1, "The reader asks S1 for the value.", reaction);
            if (answer == StaleLeaderModel.NoAnswer)
            {
                writer.AddEvent(Reader, TraceEventKind.Return, $"The reader gets no answer: {model.WhyNot}.");
            }
            else
            {
                writer.Exchange(
                    S1, Reader, $"S1 answers with the {answer}.", $"The reader gets the {answer}.", label: answer);
            }
        });
    }
}
