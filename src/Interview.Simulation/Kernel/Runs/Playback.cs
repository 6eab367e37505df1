using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>A run of a model; see <see cref="IPlayback"/>.</summary>
/// <remarks>Earlier states are rebuilt by replaying at most 31 steps from a checkpoint.</remarks>
internal sealed class Playback<TState, TAction> : IPlayback
    where TState : IEquatable<TState>
{
    private const int CheckpointEvery = 32;

    private readonly Model<TState, TAction> _model;
    private readonly Steps<TState, TAction> _steps;
    private readonly List<ushort> _choices = [];
    private readonly List<TState> _checkpoints;
    private readonly PropertyTracker<TState, TAction> _tracker;

    public Playback(Model<TState, TAction> model)
    {
        _model = model;
        _steps = new(model.System);
        State = model.System.Initial;
        _checkpoints = [State];
        _tracker = new(model);
        _tracker.Reached(State, 0, isEnd: Possible.Count == 0);
    }

    public int Step { get; private set; }

    /// <summary>The present state.</summary>
    public TState State { get; private set; }

    public int Length => _choices.Count;

    public ImmutableArray<ushort> Choices => [.. _choices];

    public ImmutableArray<ushort> DepartedFrom { get; private set; } = [];

    public ImmutableArray<PlayOption> Options
    {
        get
        {
            var priorEvents = Trace.Events.Length;
            return [.. Possible.Select(step => CreateOption(step, priorEvents))];
        }
    }

    public ImmutableArray<DisabledAction> Disabled
    {
        get
        {
            var disabled = new List<DisabledAction>();
            foreach (var step in _steps.From(State).Where(step => !step.HasEffect))
            {
                var name = _model.Narrated.Name(State, step.Action);
                disabled.Add(new(name, "It would have no effect here.") { Lane = FindProcess(step.Action) });
            }

            _model.Narrated.Disabled(State, disabled);
            return [.. disabled];
        }
    }

    public ImmutableArray<PropertyStatus> Properties => _tracker.At(Step);

    public Trace Trace => NarrateSteps().Build();

    public ulong StateFingerprint => _model.System.Fingerprint(State);

    /// <summary>The enabled actions that have an effect.</summary>
    private List<Step<TState, TAction>> Possible => _steps.From(State).FindAll(step => step.HasEffect);

    public void Choose(int choice)
    {
        var possible = Possible;
        if (!possible.Exists(step => step.Choice == choice))
        {
            throw ImpossibleChoice.At(Step + 1, choice, [.. possible.Select(step => (int)step.Choice)]);
        }

        if (Step == Length || _choices[Step] != choice)
        {
            DiscardStepsAfter(Step);
            _choices.Add((ushort)choice);
        }

        Advance();
        if (Step == Length)
        {
            _tracker.Reached(State, Step, isEnd: Possible.Count == 0);
        }
    }

    public void GoTo(int step)
    {
        Required.Within(step, 0, Length);
        var checkpoint = step / CheckpointEvery;
        if (step < Step || checkpoint > Step / CheckpointEvery)
        {
            State = _checkpoints[checkpoint];
            Step = checkpoint * CheckpointEvery;
        }

        while (Step < step)
        {
            Advance();
        }
    }

    public bool Back()
    {
        if (Step == 0)
        {
            return false;
        }

        GoTo(Step - 1);
        return true;
    }

    public bool Forward()
    {
        if (Step == Length)
        {
            return false;
        }

        GoTo(Step + 1);
        return true;
    }

    public IPlayback Fork(int step)
    {
        Required.Within(step, 0, Length);
        var fork = new Playback<TState, TAction>(_model);
        foreach (var choice in _choices.Take(step))
        {
            fork.Choose(choice);
        }

        fork.DepartedFrom = Choices;
        return fork;
    }

    private ViolationNarrator<TState, TAction> NarrateSteps()
    {
        var narrator =
            new ViolationNarrator<TState, TAction>(_model.Narrated.Narrate(), _tracker.GetViolations(Step));
        var before = _checkpoints[0];
        foreach (var choice in _choices.Take(Step))
        {
            var step = _steps.At(before, choice);
            narrator.Step(before, step.Action, step.Next);
            before = step.Next;
        }

        return narrator;
    }

    private PlayOption CreateOption(Step<TState, TAction> step, int priorEvents)
    {
        var narrator = NarrateSteps();
        narrator.Step(State, step.Action, step.Next);
        var first = narrator.Build().Events.ElementAtOrDefault(priorEvents);
        return new PlayOption(step.Choice, _model.Narrated.Name(State, step.Action), first)
        {
            Lane = first?.Lane ?? FindProcess(step.Action),
            LosesMessage = step.Action is IClassifiedAction { Kind: TraceEventKind.Drop },
        };
    }

    private int? FindProcess(TAction action) => (_model.Narrated as IProcesses<TAction>)?.ProcessOf(action);

    /// <summary>Saves the current choices for comparison, then discards the later steps.</summary>
    private void DiscardStepsAfter(int step)
    {
        if (step == Length)
        {
            return;
        }

        DepartedFrom = Choices;
        _choices.RemoveRange(step, Length - step);
        var validCheckpoints = (step / CheckpointEvery) + 1;
        _checkpoints.RemoveRange(validCheckpoints, _checkpoints.Count - validCheckpoints);
        _tracker.Forget(step);
    }

    private void Advance()
    {
        State = _steps.At(State, _choices[Step]).Next;
        Step++;
        if (Step == _checkpoints.Count * CheckpointEvery)
        {
            _checkpoints.Add(State);
        }
    }
}
