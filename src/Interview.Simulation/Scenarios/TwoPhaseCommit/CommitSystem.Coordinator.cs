using System.Numerics;
using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.TwoPhaseCommit;

/// <content>What the coordinator can do.</content>
internal sealed partial class CommitSystem
{
    private IEnumerable<GuardedCommand<CommitState>> Decide(CommitState state)
    {
        const string Name = "C decides to commit and logs it";
        if (state is not { IsDown: false, Decision: CommitPart.Working })
        {
            yield break;
        }

        if (HasNoVote(state))
        {
            var aborted = state with { Decision = CommitPart.Aborted };
            yield return Log("C decides to abort and logs it", aborted);
            yield break;
        }

        yield return state.Votes == AllParticipantsMask
            ? Log(Name, state with { Decision = CommitPart.Committed })
            : Cannot(Name, state, "Not all votes have arrived.", Coordinator);
    }

    private bool HasNoVote(CommitState state) => (state.Votes & _noVoterMask) != 0;

    private GuardedCommand<CommitState> Crash(CommitState state)
    {
        const string Name = "C crashes";
        if (state.HasCrashed)
        {
            return Cannot(Name, state, "It can only crash once per run.", Coordinator, TraceEventKind.Crash);
        }

        if (IsAtPoint(state))
        {
            return Can(Name, state with { IsDown = true, HasCrashed = true }, Coordinator, TraceEventKind.Crash);
        }

        if (_crashPoint == TwoPhaseCommitScenario.NoCrash)
        {
            return Cannot(Name, state, "With these settings, it never crashes.", Coordinator, TraceEventKind.Crash);
        }

        return Cannot(
            Name, state, $"With these settings, it only crashes {PointInWords}.", Coordinator, TraceEventKind.Crash);
    }

    private string PointInWords => _crashPoint switch
    {
        TwoPhaseCommitScenario.BeforeVotes => "before it asks for votes",
        TwoPhaseCommitScenario.AfterFirstVote => "after the first vote",
        TwoPhaseCommitScenario.AfterLastVote => "after the last vote",
        TwoPhaseCommitScenario.AfterLogging => "after it has logged the decision",
        TwoPhaseCommitScenario.AfterTellingOne => "after one participant has heard the decision",
        _ => "after all participants have heard the decision",
    };

    private bool IsAtPoint(CommitState state) => _crashPoint switch
    {
        TwoPhaseCommitScenario.BeforeVotes => state.Mail.All(mail => mail == CommitMail.None),
        TwoPhaseCommitScenario.AfterFirstVote =>
            state.Mail.Count(mail => mail != CommitMail.None) == 1 && state.Votes != 0,
        TwoPhaseCommitScenario.AfterLastVote =>
            (state.Votes == AllParticipantsMask || HasNoVote(state)) && state.Decision == CommitPart.Working,
        TwoPhaseCommitScenario.AfterLogging => state is { Decision: not CommitPart.Working, Told: 0 },
        TwoPhaseCommitScenario.AfterTellingOne => BitOperations.PopCount((uint)state.Told) == 1,
        TwoPhaseCommitScenario.AfterTellingAll => state.Told == AllParticipantsMask,
        _ => false,
    };

    /// <summary>Recovers or replaces the coordinator, which aborts if its log has no decision.</summary>
    private GuardedCommand<CommitState> Recover(CommitState state)
    {
        var decision = state.Decision == CommitPart.Committed ? CommitPart.Committed : CommitPart.Aborted;
        var notifiedMask = state.Parts.Index()
            .Where(item => IsDecided(item.Item) || state.Mail[item.Index] == CommitMail.Decision)
            .Sum(item => GetBit(item.Index));
        var next = state with { IsDown = false, Decision = decision, Told = notifiedMask };
        var who = _isReplicated ? "another coordinator takes over" : "C restarts";
        var log = state.Decision switch
        {
            CommitPart.Committed => " and finds the decision to commit",
            CommitPart.Aborted => " and finds the decision to abort",
            _ => ", finds no decision, and aborts",
        };
        if (_guess is not null && (HasMessageInFlight(state) || InDoubt(state).Any()))
        {
            return Cannot(
                $"{who}{log}", state, "With these settings, the outage outlasts the participants' timeout.",
                Coordinator, TraceEventKind.Restart);
        }

        return Can($"{who}{log}", next, Coordinator, TraceEventKind.Restart);
    }

    private static GuardedCommand<CommitState> SendDecision(CommitState state, int i) => Can(
        $"C tells {Name(i)} the decision",
        WithMail(state, i, CommitMail.Decision) with { Told = state.Told | GetBit(i) },
        writer =>
        {
            writer.Send(Coordinator, GetLane(i), Name(i), $"C tells {Name(i)} the decision: {Word(state.Decision)}.");
            writer.SetData(new CommitMessage(CommitMessageKind.Decide, ToDecision(state.Decision)));
        });

    private static GuardedCommand<CommitState> Log(string name, CommitState decided) => Can(name, decided, writer =>
    {
        writer.AddEvent(Coordinator, Sentence(name));
        writer.SetData(ToDecision(decided.Decision));
    });

    private static CommitDecision ToDecision(CommitPart outcome) =>
        outcome == CommitPart.Committed ? CommitDecision.Commit : CommitDecision.Abort;
}
