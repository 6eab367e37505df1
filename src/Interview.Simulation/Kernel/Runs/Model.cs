using System.Collections.Immutable;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Combines a system, its descriptions, and its properties into an <see cref="IModel"/>.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <typeparam name="TAction">The action type.</typeparam>
/// <param name="narrated">The source of action names and traces; usually the system itself.</param>
/// <param name="properties">The properties to check, with unique names.</param>
public sealed class Model<TState, TAction>(
    ISystem<TState, TAction> system,
    INarrated<TState, TAction> narrated,
    params ImmutableArray<Property<TState>> properties) : IModel
    where TState : IEquatable<TState>
{
    /// <inheritdoc/>
    public ImmutableArray<ModelProperty> Properties { get; } =
        [.. properties.Select(property => new ModelProperty(property.Name, property.Kind))];

    /// <summary>
    /// Identifies actions that a search can skip because they reach nothing new; null for none. They can still be
    /// chosen, and are included in run counts.
    /// </summary>
    public Func<TAction, bool>? Needless { get; init; }

    internal ISystem<TState, TAction> System => system;

    internal INarrated<TState, TAction> Narrated => narrated;

    internal ImmutableArray<Property<TState>> Judged => properties;

    /// <inheritdoc/>
    public IPlayback Start() => new Playback<TState, TAction>(this);

    /// <inheritdoc/>
    public IPlayback Replay(IReadOnlyList<ushort> choices) => ReplayChoices(choices);

    /// <inheritdoc/>
    public IPlayback Run(IChooser chooser, int maxSteps) =>
        Replay(RandomRun.Of(system, chooser, maxSteps).Choices);

    /// <inheritdoc/>
    public Finding Search(string property, ExploreOptions options, CancellationToken cancel) =>
        SearchFrom([], property, options, cancel);

    /// <inheritdoc/>
    public Finding SearchFrom(
        IReadOnlyList<ushort> choices, string property, ExploreOptions options, CancellationToken cancel)
    {
        var startState = ReplayChoices(choices).State;
        var checkedProperty = GetProperty(property);
        var searched = system;
        if (Needless is not null && checkedProperty.Kind != PropertyKind.Eventually)
        {
            searched = new PrunedSystem<TState, TAction>(system, Needless);
        }

        var verdict = Explorer
            .SearchFrom(searched, startState, [checkedProperty], options with { StopWhenDecided = true }, cancel)
            .OrThrow()
            .Verdicts[0];
        return new(
            verdict.Outcome,
            verdict.Path is { } path ? [.. choices, .. path.Choices] : null,
            choices.Count + verdict.Path?.LoopStart,
            verdict.Extent);
    }

    /// <inheritdoc/>
    public RunCount Count(string property, int maxStates, CancellationToken cancel) =>
        new RunCounter<TState, TAction>(system, GetProperty(property), maxStates, cancel).Count();

    private Playback<TState, TAction> ReplayChoices(IReadOnlyList<ushort> choices)
    {
        var playback = new Playback<TState, TAction>(this);
        foreach (var choice in choices)
        {
            playback.Choose(choice);
        }

        return playback;
    }

    private Property<TState> GetProperty(string name) =>
        properties.FirstOrDefault(property => string.Equals(property.Name, name, StringComparison.Ordinal))
            ?? throw new ArgumentException($"The model has no property \"{name}\".", nameof(name));
}
