using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Features.Scenarios.Player;

/// <summary>The player: every move is one of <see cref="PlayedRun"/>, and what it leads to goes to the page.</summary>
public sealed partial class RunPlayer : IDisposable
{
    private PlayedRun _run = null!;
    private PlayClock _clock = null!;
    private ScenarioRun? _own;
    private ElementReference _root;
    private bool _hasStamps;

    /// <summary>How many runs were begun here: each brings the player and its choices into view.</summary>
    private int _begun;

    /// <summary>What the page shows.</summary>
    [Parameter, EditorRequired] public required ScenarioState State { get; set; }

    /// <summary>The run that the scenario shows by itself.</summary>
    [Parameter, EditorRequired] public required ScenarioRun Own { get; set; }

    /// <summary>What the page is to show from now on.</summary>
    [Parameter] public EventCallback<ScenarioState> Changed { get; set; }

    [Inject] private TimeProvider Time { get; set; } = null!;

    private bool IsLocked => !RendererInfo.IsInteractive;

    private string Title => _run.IsByHand ? "Your own run"
        : _run.BrokenStep is null ? "Example run"
        : "Example of a failure";

    /// <summary>While it plays there is nothing to choose.</summary>
    private ImmutableArray<PlayOption> Choices => _clock.IsRunning ? [] : _run.Options;

    /// <summary>Brings the reader to a run that was found elsewhere on the page, and plays it.</summary>
    public async Task Present(ImmutableArray<ushort> choices)
    {
        await Begin(run => run.Follow(run.State.Steered(choices, at: 0)));
        var playing = choices.IsEmpty ? Task.CompletedTask : Play();
        StateHasChanged();
        await playing;
    }

    /// <inheritdoc/>
    public void Dispose() => _clock.Dispose();

    /// <inheritdoc/>
    protected override void OnInitialized() => _clock = new PlayClock(Time);

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (_own != Own)
        {
            _clock.Stop();
            (_own, _run) = (Own, new PlayedRun(State, Own));
        }

        _run.Follow(State);
    }

    private Task Move(Action<PlayedRun> move)
    {
        _clock.Stop();
        move(_run);
        return Changed.InvokeAsync(_run.State);
    }

    /// <summary>While the slider is held the address stays.</summary>
    private void Slide(int step)
    {
        _clock.Stop();
        _run.GoTo(step);
    }

    /// <summary>The pressed button may be gone: the focus goes to the player, where its keys work.</summary>
    private async Task Begin(Action<PlayedRun> begin)
    {
        _begun++;
        await Move(begin);
        await _root.FocusAsync(preventScroll: true);
    }

    /// <summary>The address follows when it stops: not at every step of a run that plays.</summary>
    private async Task Play()
    {
        if (_clock.IsRunning)
        {
            await Move(_ => { });
            return;
        }

        _run.GoTo(_run.Step == _run.Length ? 0 : _run.Step);
        if (await _clock.Play(Tick))
        {
            await Changed.InvokeAsync(_run.State);
        }
    }

    private bool Tick()
    {
        var goesOn = _run.Forward();
        StateHasChanged();
        return goesOn;
    }
}
