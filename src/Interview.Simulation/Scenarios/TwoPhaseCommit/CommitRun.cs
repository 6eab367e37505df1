using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.TwoPhaseCommit;

/// <summary>A timed run in which all vote yes, and the coordinator crashes at the chosen point and recovers.</summary>
internal sealed class CommitRun
{
    /// <summary>How long the coordinator is down.</summary>
    public const long DownMicroseconds = 5_000_000;

    private const long StepMicroseconds = 10_000;
    private const long WaitMicroseconds = 500_000;
    private const int Replicas = 3;

    private readonly string _point;
    private readonly long _crashed;
    private readonly Trace _trace;
    private readonly ImmutableArray<int> _waiting;

    public CommitRun(Settings settings, ulong seed)
    {
        Options = ReadOptions(settings);
        _point = settings.Text(TwoPhaseCommitScenario.Crash);
        var run = new TimedRun<CommitProcess, CommitMessage>(
            new CommitNode(Options), new TimedOptions(Options.Processes), seed, TimedRecordings.Trace);
        while (!IsAtPoint((Coordinator)run.States[0]) && run.Step())
        {
        }

        _crashed = run.Now;
        Voted = run.States.ToArray().OfType<Participant>()
            .Count(participant => participant.IsInDoubt || !participant.HoldsLocks);
        run = run.Fork(seed, HasCrash
            ? [ScheduledFault.Crash(_crashed, 0), ScheduledFault.Restart(RecoveredAt, 0)]
            : []);
        (_waiting, BlockedMicroseconds) = Wait(run);
        run.RunUntil(RecoveredAt + DownMicroseconds);
        var participants = run.States.ToArray().OfType<Participant>().ToArray();
        Agrees = CommitSafety.AllAgree(participants);
        IsCommitted = Array.TrueForAll(participants, participant => participant.Phase == ParticipantPhase.Committed);
        _trace = run.Trace()!;
    }

    public CommitOptions Options { get; }

    public bool HasCrash => _point != TwoPhaseCommitScenario.NoCrash;

    /// <summary>How many participants have voted yes when the coordinator crashes.</summary>
    public int Voted { get; }

    /// <summary>The number of participants in doubt just before the coordinator recovers.</summary>
    public int Waiting => _waiting.Length;

    /// <summary>How long after the crash a participant is in doubt.</summary>
    public long BlockedMicroseconds { get; }

    public bool Agrees { get; }

    public bool IsCommitted { get; }

    private long RecoveredAt => _crashed + DownMicroseconds;

    public static CommitOptions ReadOptions(Settings settings) =>
        new(settings.Whole(TwoPhaseCommitScenario.Participants))
        {
            Coordinators = settings.IsOn(TwoPhaseCommitScenario.Replicated) ? Replicas : 1,
            PeersTalk = settings.IsOn(TwoPhaseCommitScenario.Peers),
            SaysInDoubt = true,
            StepMicroseconds = StepMicroseconds,
            PatienceMicroseconds = WaitMicroseconds,
            AskMicroseconds = WaitMicroseconds,
        };

    /// <summary>
    /// Returns a trace of the state changes, plus the first in-doubt participant's first round of queries and their
    /// responses.
    /// </summary>
    public Trace Trace()
    {
        int? asker = null;
        long? asked = null;
        return TraceExcerpt.Build(_trace, (happened, arrival) =>
        {
            if (happened.Kind == TraceEventKind.Send && arrival is null or { Changes.IsEmpty: true })
            {
                asker ??= happened.Lane >= Options.Coordinators && HasCrash && happened.AtMicroseconds > _crashed
                    ? happened.Lane
                    : null;
                asked ??= asker is null ? null : happened.AtMicroseconds;
                // The next participant asks one step later, so what comes back before that is an answer.
                return happened.AtMicroseconds < asked + StepMicroseconds
                    && (happened.Lane == asker
                        ? happened.AtMicroseconds == asked
                        : happened.Lane >= Options.Coordinators && arrival?.Lane == asker);
            }

            return happened.Kind switch
            {
                TraceEventKind.Timer => !happened.Changes.IsEmpty,
                TraceEventKind.Local => happened.AtMicroseconds > 0,
                _ => true,
            };
        }, FindViolation());
    }

    private (long AtMicroseconds, int Lane, string Text)? FindViolation()
    {
        if (_waiting.IsEmpty)
        {
            return null;
        }

        var names = string.Join(", ", _waiting.Select(process => _trace.Lanes[process].Id));
        return (
            RecoveredAt - 1,
            _waiting[0],
            $"Until the coordinator is back, {names} can neither commit nor abort, and the locks stay.");
    }

    /// <summary>Runs until the coordinator is back.</summary>
    /// <returns>
    /// The participants in doubt just before recovery, and the longest time in doubt after the crash.
    /// </returns>
    private (ImmutableArray<int> Waiting, long Microseconds) Wait(TimedRun<CommitProcess, CommitMessage> run)
    {
        var waiting = InDoubt(run);
        var blocked = 0L;
        while (run.Now < RecoveredAt && run.Step())
        {
            if (!waiting.IsEmpty)
            {
                blocked = Math.Min(run.Now, RecoveredAt) - _crashed;
            }

            if (run.Now < RecoveredAt)
            {
                waiting = InDoubt(run);
            }
        }

        return (waiting, blocked);
    }

    private bool IsAtPoint(Coordinator coordinator) => _point switch
    {
        "p0" => true,
        "p1" => coordinator.Votes == 1,
        "p2" => coordinator.Votes == (1UL << Options.Participants) - 1,
        "p3" => coordinator.Outcome == CommitDecision.Commit,
        "p4" => coordinator.Told == 1,
        _ => coordinator.Told == Options.Participants,
    };

    private static ImmutableArray<int> InDoubt(TimedRun<CommitProcess, CommitMessage> run)
    {
        var waiting = ImmutableArray.CreateBuilder<int>();
        for (var i = 0; i < run.States.Length; i++)
        {
            if (run.States[i] is Participant { IsInDoubt: true })
            {
                waiting.Add(i);
            }
        }

        return waiting.ToImmutable();
    }
}
