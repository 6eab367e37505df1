using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Plays back a finished trace one event per step, with no alternative choices.</summary>
/// <param name="trace">The trace to play back.</param>
/// <param name="properties">Each property's final status, with the step that decided it.</param>
internal sealed class RecordedPlayback(Trace trace, params ImmutableArray<PropertyStatus> properties) : IPlayback
{
    /// <inheritdoc/>
    public int Step { get; private set; }

    /// <inheritdoc/>
    public int Length => trace.Events.Length;

    /// <inheritdoc/>
    public ImmutableArray<ushort> Choices => [.. new ushort[Length]];

    /// <inheritdoc/>
    public ImmutableArray<ushort> DepartedFrom => [];

    /// <inheritdoc/>
    public ImmutableArray<PlayOption> Options =>
        Step == Length ? [] : [new PlayOption(0, trace.Events[Step].Text, trace.Events[Step])];

    /// <inheritdoc/>
    public ImmutableArray<DisabledAction> Disabled => [];

    /// <inheritdoc/>
    public ImmutableArray<PropertyStatus> Properties =>
    [
        .. properties.Select(property => property.Step > Step
            ? property with { Standing = PropertyStanding.Open, Step = null }
            : property),
    ];

    /// <inheritdoc/>
    public Trace Trace => trace with { Events = trace.Events[..Step] };

    /// <inheritdoc/>
    public ulong StateFingerprint => Trace.Digest;

    /// <inheritdoc/>
    public void Choose(int choice)
    {
        if (Step == Length)
        {
            throw ImpossibleChoice.At(Step + 1, choice, possible: []);
        }

        if (choice != 0)
        {
            throw ImpossibleChoice.At(Step + 1, choice, possible: [0]);
        }

        Step++;
    }

    /// <inheritdoc/>
    public void GoTo(int step) => Step = Required.Within(step, 0, Length);

    /// <inheritdoc/>
    public bool Back()
    {
        if (Step == 0)
        {
            return false;
        }

        Step--;
        return true;
    }

    /// <inheritdoc/>
    public bool Forward()
    {
        if (Step == Length)
        {
            return false;
        }

        Step++;
        return true;
    }

    /// <inheritdoc/>
    public IPlayback Fork(int step) =>
        new RecordedPlayback(trace, properties) { Step = Required.Within(step, 0, Length) };
}
