using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Commits;

/// <summary>Groups the events of a two-phase commit into the steps that a candidate would draw.</summary>
internal sealed class CommitTimeline
{
    /// <summary>The room between two steps, on the picture's clock.</summary>
    public const double Gap = 0.4;

    private const double Tail = 2;

    private readonly List<CommitStep> _steps = [];

    public CommitTimeline(IReadOnlyList<RunEvent> events)
    {
        var crash = events.FirstOrDefault(runEvent => runEvent.Kind == TraceEventKind.Crash);
        var crashNumber = crash?.Number ?? int.MaxValue;
        var changes = events.Where(runEvent => runEvent["phase"] is "in doubt" or "committed" or "aborted").ToList();
        var votes = changes.FindAll(change => change.Cause?.Data is CommitMessage { Kind: CommitMessageKind.Prepare });
        var decisions = changes.Except(votes).Where(change => change.Cause?.Lane[0] == 'C').ToList();
        var log = events.FirstOrDefault(runEvent => runEvent["log"] is "commit" or "abort");

        AddBySide(CommitStepKind.Vote, votes);
        if (log?.Number < crashNumber)
        {
            Add(CommitStepKind.Log, [log]);
        }

        // A decision that was sent before the crash arrives just after it.
        AddBySide(CommitStepKind.Tell, decisions.FindAll(decision => decision.Cause!.Number < crashNumber));
        if (crash is null)
        {
            return;
        }

        var lateDecisions = decisions.FindAll(decision => decision.Cause!.Number > crashNumber);
        Crash = Add(CommitStepKind.Crash, [.. changes.Except(votes).Except(decisions)], crash);
        Guesses =
        [
            .. Crash.Events.Where(change => change.Kind == TraceEventKind.Timer)
                .Where(timeout => votes.Exists(vote => vote.Lane == timeout.Lane)),
        ];
        if (log?.Number > crashNumber && lateDecisions.Count + Guesses.Count > 0)
        {
            Add(CommitStepKind.Log, [log]);
        }

        AddBySide(CommitStepKind.Tell, lateDecisions);
        LateDecisions = lateDecisions;
    }

    public IReadOnlyList<CommitStep> Steps => _steps;

    /// <summary>The outage. Its events are those in which a database decides without a coordinator.</summary>
    public CommitStep? Crash { get; }

    /// <summary>The events in which a database hears the decision from a coordinator after the crash.</summary>
    public IReadOnlyList<RunEvent> LateDecisions { get; } = [];

    /// <summary>The events in which a database in doubt times out, and decides on its own.</summary>
    public IReadOnlyList<RunEvent> Guesses { get; } = [];

    /// <summary>The events in which a database in doubt learns the outcome from another one.</summary>
    public IReadOnlyList<RunEvent> PeerAnswers =>
    [
        .. (Crash?.Events ?? [])
            .Where(change => change.Cause?.Data is CommitMessage { Kind: not CommitMessageKind.Ask }),
    ];

    public double End => _steps[^1].To + Tail;

    /// <summary>The zero-based index of the database in whose lane an event is.</summary>
    public static int GetDatabase(RunEvent runEvent) => runEvent.Lane[1] - '1';

    /// <summary>Whether a step comes after the crash.</summary>
    public bool IsLate(CommitStep step) => step.From > Crash?.From;

    private void AddBySide(CommitStepKind kind, List<RunEvent> changes)
    {
        foreach (var side in changes.GroupBy(change => GetDatabase(change) > 0).OrderBy(side => side.Key))
        {
            Add(kind, [.. side]);
        }
    }

    private CommitStep Add(CommitStepKind kind, RunEvent[] events, RunEvent? first = null)
    {
        var from = (_steps.LastOrDefault()?.To ?? 0) + Gap;
        var length = kind switch
        {
            CommitStepKind.Vote => 2.6,
            CommitStepKind.Log => 2.2,
            CommitStepKind.Tell => 1.5,
            _ => 4.4,
        };
        var lastEvent = events.Append(first).Max(runEvent => runEvent?.Number) ?? 0;
        var earlier = _steps.LastOrDefault()?.LastEvent ?? 0;
        _steps.Add(new CommitStep(kind, from, from + length, events, Math.Max(earlier, lastEvent)));
        return _steps[^1];
    }
}

internal enum CommitStepKind
{
    Vote,
    Log,
    Tell,
    Crash,
}

/// <summary>A step, with the events in which a database or the log changes.</summary>
/// <param name="LastEvent">The number of the last event that has happened by its end.</param>
internal sealed record CommitStep(
    CommitStepKind Kind, double From, double To, IReadOnlyList<RunEvent> Events, int LastEvent)
{
    /// <summary>The lane that its messages go to: 0 for the first database, and 1 for the others.</summary>
    public int Side => Math.Min(1, CommitTimeline.GetDatabase(Events[0]));

    public RunEvent? NoVote =>
        Kind == CommitStepKind.Vote ? Events.FirstOrDefault(vote => vote["phase"] == "aborted") : null;
}
