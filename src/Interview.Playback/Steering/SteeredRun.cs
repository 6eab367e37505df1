using System.Collections.Immutable;
using Interview.Playback.Narrators;
using Interview.Playback.Runs;
using Interview.Playback.SpaceTime;
using Interview.Playback.Stage;
using Interview.Questions.Stories;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Playback.Steering;

/// <summary>
/// A run that was steered or found by a search, with its full trace and the choices at the current step.
/// </summary>
public sealed class SteeredRun
{
    private readonly IPlayback _playback;
    private readonly ScenarioStory? _story;
    private readonly ScenarioState _state;

    /// <summary>Replays the choices of a state.</summary>
    /// <param name="state">A state with choices.</param>
    /// <param name="story">The story of its scenario, or null.</param>
    /// <param name="sought">The name of the property that a search targeted, or null.</param>
    public SteeredRun(ScenarioState state, ScenarioStory? story, string? sought = null)
    {
        _state = state;
        _story = story;
        Names = new RunRenamer(story);
        _playback = state.WithStep(null).CreatePlayback();
        Raw = _playback.Trace;
        Trace = Names.RewriteTrace(Raw);
        IsOver = _playback.Options.IsEmpty;
        Promise = _playback.Properties
            .OrderByDescending(status => status.Property.Name == sought)
            .ThenByDescending(status => status.Standing == PropertyStanding.Broken)
            .ThenByDescending(status => status.Property.Name == story?.Invariant)
            .ThenByDescending(status => status.Property.Kind != PropertyKind.Reachable)
            .ThenBy(status => status.Step)
            .First();
        Ends = CountEventsAfterEachStep();
        _playback.GoTo(Math.Min(state.At ?? Length, Length));
    }

    public RunRenamer Names { get; }

    /// <summary>The full trace, with the simulator's original names.</summary>
    public Trace Raw { get; }

    /// <summary>The full trace, with the stage's display names.</summary>
    public Trace Trace { get; }

    /// <summary>The cumulative event count at the start and after each step.</summary>
    public ImmutableArray<int> Ends { get; }

    /// <summary>Whether the run has no possible next step.</summary>
    public bool IsOver { get; }

    /// <summary>The final status of the displayed invariant: a violated one if any, or else the story's.</summary>
    public PropertyStatus Promise { get; }

    public int Length => _playback.Length;

    /// <summary>The step shown.</summary>
    public int Step => _playback.Step;

    public ImmutableArray<ushort> Choices => _playback.Choices;

    /// <summary>The run at the step shown.</summary>
    public IPlayback Now => _playback;

    /// <summary>Each process's variable values at the current step.</summary>
    public NodeStates States => NodeStates.Compute(Trace, Step == 0 ? 0 : Ends[Step - 1], Ends[Step] - 1);

    /// <summary>The run for the stage.</summary>
    /// <param name="example">The scenario's own run under the same settings.</param>
    /// <param name="opening">The opening narration for a run that the user didn't steer.</param>
    internal StagedRun ToStagedRun(ScenarioRun example, (string Happens, string Why)? opening = null)
    {
        var name = Promise.Property.Name;
        var invariant = _state.Scenario.Invariants.FirstOrDefault(candidate => candidate.Name == name);
        var promise = _story is not null && (_story.Invariant ?? name) == name
            ? _story.Promise
            : Names.Rewrite(invariant?.Text ?? name).TrimEnd('.');
        var narrator = Narrator.Create(_story, _state.Settings, example);
        return new SteeredRunNarrator(this, _story, narrator).Narrate(promise, opening, ListAbsentNodes(example.Trace));
    }

    /// <summary>
    /// A node that crashes at the start of the example and has no step in the model is down throughout.
    /// </summary>
    private IEnumerable<string> ListAbsentNodes(Trace example)
    {
        var first = _playback.Fork(0);
        int?[] actors =
            [.. first.Options.Select(option => option.Lane), .. first.Disabled.Select(action => action.Lane)];
        return example.Events.TakeWhile(traceEvent => traceEvent.Kind == TraceEventKind.Crash)
            .Select(traceEvent => example.Lanes[traceEvent.Lane].Id)
            .Where(id => HasLane(id) && !HasStep(id))
            .Select(Names.GetNodeName);

        bool HasLane(string nodeId) => Raw.Lanes.Any(lane => lane.Id == nodeId);

        bool HasStep(string nodeId) => actors.Any(actor => actor is { } lane && Raw.Lanes[lane].Id == nodeId);
    }

    private ImmutableArray<int> CountEventsAfterEachStep()
    {
        var counts = new int[_playback.Length + 1];
        for (var step = 0; step < counts.Length; step++)
        {
            _playback.GoTo(step);
            counts[step] = _playback.Trace.Events.Length;
        }

        return [.. counts];
    }
}
