using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.TwoPhaseCommit;

/// <summary>A timed run in which the coordinator crashes at the chosen point and recovers.</summary>
internal sealed class CommitRun
{
    /// <summary>How long the coordinator is down.</summary>
    public const long DownMicroseconds = 5_000_000;

    private const long StepMicroseconds = 10_000;
    private const long WaitMicroseconds = 500_000;
    private const int Replicas = 3;
    private const ulong FirstVoteMask = 1;

    private readonly string _crashPoint;
    private readonly long _crashedAt;
    private readonly Trace _trace;
    private readonly ImmutableArray<int> _waiting;

    /// <summary>The participants that end differently from the coordinator's decision.</summary>
    private readonly ImmutableArray<int> _dissenters;

    public CommitRun(Settings settings, ulong seed)
    {
        Options = ReadOptions(settings);
        _crashPoint = settings.Text(TwoPhaseCommitScenario.Crash);
        var run = new TimedRun<CommitProcess, CommitMessage>(
            new CommitNode(Options), new TimedOptions(Options.Processes), seed, TimedRecordings.Trace);
        while (!IsAtPoint(run.States) && run.Step())
        {
        }

        _crashedAt = run.Now;
        var yesVoters = Options.NoVoter == 0 ? Options.Participants : Options.NoVoter - 1;
        Voted = run.States.ToArray().OfType<Participant>().Take(yesVoters)
            .Count(participant => participant.IsInDoubt || !participant.HoldsLocks);
        if (HasCrash)
        {
            run = run.Fork(seed, [ScheduledFault.Crash(_crashedAt, 0), ScheduledFault.Restart(RecoveredAt, 0)]);
        }
        else
        {
            run = run.Fork(seed, []);
        }

        (_waiting, BlockedMicroseconds) = Wait(run);
        run.RunUntil(RecoveredAt + DownMicroseconds);
        var end = run.States.ToArray();
        IsCommitted = end.OfType<Coordinator>().Any(coordinator => coordinator.Outcome == CommitDecision.Commit);
        var opposite = new Participant(IsCommitted ? ParticipantPhase.Aborted : ParticipantPhase.Committed);
        _dissenters = [.. Enumerable.Range(0, end.Length).Where(process => end[process] == opposite)];
        _trace = run.Trace()!;
    }

    public CommitOptions Options { get; }

    public bool HasCrash => _crashPoint != TwoPhaseCommitScenario.NoCrash;

    /// <summary>How many participants have voted yes when the coordinator crashes.</summary>
    public int Voted { get; }

    /// <summary>The number of participants in doubt just before the coordinator recovers.</summary>
    public int Waiting => _waiting.Length;

    /// <summary>How long after the crash a participant is in doubt.</summary>
    public long BlockedMicroseconds { get; }

    public bool Agrees => _dissenters.IsEmpty;

    /// <summary>Whether the coordinator's decision is to commit.</summary>
    public bool IsCommitted { get; }

    private long RecoveredAt => _crashedAt + DownMicroseconds;

    private ulong AllVotesMask => (1UL << Options.Participants) - 1;

    public static CommitOptions ReadOptions(Settings settings) =>
        new(settings.Whole(TwoPhaseCommitScenario.Participants))
        {
            Coordinators = settings.IsOn(TwoPhaseCommitScenario.Replicated) ? Replicas : 1,
            PeersTalk = settings.IsOn(TwoPhaseCommitScenario.Peers),
            SaysInDoubt = true,
            NoVoter = settings.Whole(TwoPhaseCommitScenario.NoVoter),
            Guess = settings.Text(TwoPhaseCommitScenario.OnTimeout) switch
            {
                "abort" => CommitDecision.Abort,
                "commit" => CommitDecision.Commit,
                _ => CommitDecision.None,
            },
            StepMicroseconds = StepMicroseconds,
            PatienceMicroseconds = WaitMicroseconds,
            AskMicroseconds = WaitMicroseconds,
        };

    public string DescribeDisagreement() => IsCommitted
        ? $"The decision is to commit, but {FormatNames(_dissenters)} timed out and aborted."
        : $"The decision is to abort, but {FormatNames(_dissenters)} timed out and committed.";

    /// <summary>
    /// Returns a trace of the state changes, plus the first in-doubt participant's first round of queries and their
    /// responses.
    /// </summary>
    public Trace Trace()
    {
        TraceEvent? firstQuery = null;
        return TraceExcerpt.Build(_trace, IsShown, FindViolation());

        bool IsShown(TraceEvent happened, TraceEvent? arrival)
        {
            var changesReceiver = arrival is { Changes.IsEmpty: false };
            if (happened.Kind == TraceEventKind.Send && !changesReceiver)
            {
                if (firstQuery is null && IsParticipantEventAfterCrash(happened))
                {
                    firstQuery = happened;
                }

                return firstQuery is not null && IsInFirstQueryRound(happened, arrival, firstQuery);
            }

            return happened.Kind switch
            {
                TraceEventKind.Timer => !happened.Changes.IsEmpty,
                TraceEventKind.Local => happened.AtMicroseconds > 0,
                _ => true,
            };
        }
    }

    private bool IsParticipantEventAfterCrash(TraceEvent happened) =>
        happened.Lane >= Options.Coordinators && HasCrash && happened.AtMicroseconds > _crashedAt;

    private bool IsInFirstQueryRound(TraceEvent send, TraceEvent? arrival, TraceEvent firstQuery)
    {
        if (send.Lane == firstQuery.Lane)
        {
            return send.AtMicroseconds == firstQuery.AtMicroseconds;
        }

        // The next participant asks one step later, so what comes back before that is an answer.
        var isBeforeNextQuery = send.AtMicroseconds < firstQuery.AtMicroseconds + StepMicroseconds;
        return isBeforeNextQuery && send.Lane >= Options.Coordinators && arrival?.Lane == firstQuery.Lane;
    }

    private (long AtMicroseconds, int Lane, string Text)? FindViolation()
    {
        if (!Agrees)
        {
            return (RecoveredAt + DownMicroseconds, _dissenters[0], DescribeDisagreement());
        }

        if (_waiting.IsEmpty)
        {
            return null;
        }

        var names = FormatNames(_waiting);
        return (
            RecoveredAt - 1,
            _waiting[0],
            $"Until the coordinator is back, {names} can neither commit nor abort, and the locks stay held.");
    }

    private string FormatNames(ImmutableArray<int> processes) =>
        string.Join(", ", processes.Select(process => _trace.Lanes[process].Id));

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
                blocked = Math.Min(run.Now, RecoveredAt) - _crashedAt;
            }

            if (run.Now < RecoveredAt)
            {
                waiting = InDoubt(run);
            }
        }

        return (waiting, blocked);
    }

    private bool IsAtPoint(ReadOnlySpan<CommitProcess> states)
    {
        var coordinator = (Coordinator)states[0];

        // The coordinator logs its decision as soon as a no arrives, so a crash before that finds the no on its way.
        var hasNoVote = Options.NoVoter > 0
            && states[Options.Coordinators + Options.NoVoter - 1] is Participant { Phase: ParticipantPhase.Aborted };
        return _crashPoint switch
        {
            TwoPhaseCommitScenario.BeforeVotes => true,
            TwoPhaseCommitScenario.AfterFirstVote => hasNoVote || coordinator.Votes == FirstVoteMask,
            TwoPhaseCommitScenario.AfterLastVote => hasNoVote || coordinator.Votes == AllVotesMask,
            TwoPhaseCommitScenario.AfterLogging => coordinator.Outcome != CommitDecision.None,
            TwoPhaseCommitScenario.AfterTellingOne => coordinator.Told == 1,
            _ => coordinator.Told == Options.Participants,
        };
    }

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
