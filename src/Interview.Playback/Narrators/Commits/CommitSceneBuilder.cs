using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.TwoPhaseCommit;
using static Interview.Playback.Narrators.Commits.CommitScene;

namespace Interview.Playback.Narrators.Commits;

/// <summary>Draws the steps of a two-phase commit.</summary>
/// <param name="names">The databases' names.</param>
/// <param name="outcome">The coordinator's decision: "commit" or "abort".</param>
internal sealed class CommitSceneBuilder(
    CommitTimeline timeline, Settings settings, IReadOnlyList<string> names, string outcome)
{
    /// <summary>How far from either end of the outage a database asks a peer, and gets its answer.</summary>
    private const double PeerInset = 0.9;

    private readonly List<(int Database, double At, Style Look)> _states = [];

    private bool IsReplicated => settings.IsOn(TwoPhaseCommitScenario.Replicated);

    private int NoVoter => settings.Whole(TwoPhaseCommitScenario.NoVoter);

    private Style Decision => outcome == "commit" ? Style.Commit : Style.Abort;

    public CommitScene Build()
    {
        var scene = new CommitScene(new Party("Coordinator", CreateCrashTarget()), [.. names.Select(CreateDatabase)])
        {
            End = timeline.End,
            IsReplicated = IsReplicated,
        };
        foreach (var step in timeline.Steps)
        {
            AddPhase(scene, step);
            AddStep(scene, step);
        }

        AddStates(scene);
        if (timeline.Crash is not null)
        {
            AddCrashPoints(scene);
        }

        return scene;
    }

    private TapTarget CreateCrashTarget()
    {
        if (timeline.Crash is not null)
        {
            return new("Undo the crash", $"crash={TwoPhaseCommitScenario.NoCrash}");
        }

        return new("Crash the coordinator", $"crash={TwoPhaseCommitScenario.AfterLogging}")
        {
            IsSuggested = NoVoter == 0,
        };
    }

    private Party CreateDatabase(string name, int index) => NoVoter == index + 1
        ? new(name, new TapTarget($"Make {name} vote yes", "no=0"))
        : new(name, new TapTarget($"Make {name} vote no", $"no={index + 1}"));

    private void AddPhase(CommitScene scene, CommitStep step)
    {
        string[] labels = step.Kind switch
        {
            CommitStepKind.Vote => ["Phase 1: prepare", "Phase 1"],
            CommitStepKind.Log => ["Decide"],
            CommitStepKind.Tell => [$"Phase 2: {outcome}", "Phase 2"],
            _ => ["Crash"],
        };
        var from = step.From - (CommitTimeline.Gap / 2);
        var to = step == timeline.Steps[^1] ? timeline.End : step.To + (CommitTimeline.Gap / 2);
        if (scene.Phases.LastOrDefault()?.Labels[0] == labels[0])
        {
            scene.Phases[^1] = scene.Phases[^1] with { To = to };
        }
        else
        {
            scene.Phases.Add(new Phase(from, to, step.Kind == CommitStepKind.Crash, labels));
        }
    }

    private void AddStep(CommitScene scene, CommitStep step)
    {
        var middle = (step.From + step.To) / 2;
        switch (step.Kind)
        {
            case CommitStepKind.Vote:
                var (look, vote) = step.NoVote is null ? (Style.Yes, "yes") : (Style.No, "no");
                scene.Messages.Add(new(CoordinatorLane, step.Side, step.From, middle, Style.Request, "prepare?"));
                scene.Messages.Add(new(step.Side, CoordinatorLane, middle, step.To, look, vote));
                ChangeStates(step.Events, middle);
                break;
            case CommitStepKind.Log:
                var title = IsReplicated ? "Shared log" : "Log";
                scene.Spans.Add(new(CoordinatorLane, step.From, step.To, Style.Log, title, outcome.ToUpperInvariant()));
                break;
            case CommitStepKind.Tell:
                scene.Messages.Add(new(CoordinatorLane, step.Side, step.From, step.To, Decision, outcome));
                ChangeStates(step.Events, step.To);
                break;
            default:
                AddOutage(scene, step);
                break;
        }
    }

    private void AddOutage(CommitScene scene, CommitStep outage)
    {
        var answers = timeline.PeerAnswers;
        var hasStandby = IsReplicated && timeline.LateDecisions.Count > 0;
        string[] labels = hasStandby ? ["standby takes over", "standby"] : ["down"];
        scene.Spans.Add(new Span(CoordinatorLane, outage.From, outage.To, Style.Down, labels));
        ChangeStates(outage.Events.Except(answers).Except(timeline.Guesses), outage.From + PeerInset);
        ChangeStates(timeline.Guesses, outage.To - (PeerInset / 2));
        ChangeStates(answers, outage.To - PeerInset);

        // The picture has no room for messages among the databases that share a side.
        var crossing = answers.FirstOrDefault(answer => answer.Lane == "P1" || answer.Cause!.Lane == "P1");
        if (crossing is not null)
        {
            AddQuestion(scene, outage, Math.Min(1, CommitTimeline.GetDatabase(crossing)), Decision, outcome);
        }

        var isBlocked = !IsReplicated && timeline.LateDecisions.Count > 0;
        if (!isBlocked && timeline.Guesses.Count == 0)
        {
            return;
        }

        foreach (var database in timeline.LateDecisions.Select(CommitTimeline.GetDatabase))
        {
            _states.AddRange((database, outage.From, Style.Blocked), (database, outage.To, Style.Locked));
        }

        if (settings.IsOn(TwoPhaseCommitScenario.Peers))
        {
            AddQuestion(scene, outage, asker: 0, Style.Question, "no idea");
        }
    }

    private static void AddQuestion(CommitScene scene, CommitStep outage, int asker, Style look, string answer)
    {
        var asked = outage.From + PeerInset;
        var answered = outage.To - PeerInset;
        scene.Messages.Add(new Message(asker, 1 - asker, asked, asked, Style.Question, "decided?"));
        scene.Messages.Add(new Message(1 - asker, asker, answered, answered, look, answer));
    }

    private void ChangeStates(IEnumerable<RunEvent> changes, double time) => _states.AddRange(
        changes.Select(change => (CommitTimeline.GetDatabase(change), time, change["phase"] switch
        {
            "in doubt" => Style.Locked,
            "committed" => Style.Commit,
            _ => Style.Abort,
        })));

    private void AddStates(CommitScene scene)
    {
        foreach (var states in _states.GroupBy(state => state.Database))
        {
            var ends = states.Skip(1).Select(state => state.At).Append(timeline.End);
            scene.Spans.AddRange(states.Zip(
                ends, (state, end) => new Span(state.Database, state.At, end, state.Look, GetLabels(state.Look))));
        }
    }

    private static string[] GetLabels(Style look) => look switch
    {
        Style.Locked => ["promised: rows locked", "rows locked", "locked"],
        Style.Blocked => ["blocked: rows locked", "blocked", "!"],
        Style.Commit => ["committed", "✓"],
        _ => ["aborted", "✕"],
    };

    private void AddCrashPoints(CommitScene scene)
    {
        var points = timeline.Steps.Where(step => step.Kind != CommitStepKind.Crash)
            .Select(step => (step.To, Point: GetPointAfter(step)))
            .Prepend((To: 0, Point: (Value: TwoPhaseCommitScenario.BeforeVotes, When: "before any vote")))
            .Where(step => step.Point.Value != settings.Text(TwoPhaseCommitScenario.Crash));
        scene.CrashPoints.AddRange(points.Select(step => new CrashPoint(
            step.To + (CommitTimeline.Gap / 2),
            new TapTarget($"Crash the coordinator {step.Point.When}", $"crash={step.Point.Value}"))));
    }

    private static (string Value, string When) GetPointAfter(CommitStep step) => step switch
    {
        { Kind: CommitStepKind.Log } => (TwoPhaseCommitScenario.AfterLogging, "after it logs its decision"),
        { Kind: CommitStepKind.Vote, Side: 0 } => (TwoPhaseCommitScenario.AfterFirstVote, "after the first vote"),
        { Kind: CommitStepKind.Vote } => (TwoPhaseCommitScenario.AfterLastVote, "after the last vote"),
        { Side: 0 } => (TwoPhaseCommitScenario.AfterTellingOne, "after it tells one database"),
        _ => (TwoPhaseCommitScenario.AfterTellingAll, "after it tells all databases"),
    };
}
