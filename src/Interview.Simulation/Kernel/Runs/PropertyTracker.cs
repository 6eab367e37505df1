using System.Collections.Immutable;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Remembers at which step of a run each property was first broken or met.</summary>
internal sealed class PropertyTracker<TState, TAction>(Model<TState, TAction> model)
    where TState : IEquatable<TState>
{
    private readonly (PropertyStanding Standing, int Step)?[] _decided =
        new (PropertyStanding Standing, int Step)?[model.Properties.Length];

    /// <summary>Evaluates the properties in the state after a step.</summary>
    public void Reached(TState state, int step, bool isEnd)
    {
        for (var i = 0; i < _decided.Length; i++)
        {
            if (Judge(model.Judged[i], state, isEnd) is var standing and not PropertyStanding.Open)
            {
                _decided[i] ??= (standing, step);
            }
        }
    }

    /// <summary>Discards verdicts reached after a step.</summary>
    public void Forget(int step)
    {
        for (var i = 0; i < _decided.Length; i++)
        {
            if (_decided[i]?.Step > step)
            {
                _decided[i] = null;
            }
        }
    }

    public ImmutableArray<PropertyStatus> At(int step) =>
    [
        .. model.Properties.Zip(_decided, (property, decided) => decided is { } known && known.Step <= step
            ? new PropertyStatus(property, known.Standing, known.Step)
            : new PropertyStatus(property, PropertyStanding.Open, Step: null)),
    ];

    /// <summary>Returns the violation messages up to a step, grouped by the step that caused them.</summary>
    public ILookup<int, string> GetViolations(int step) => model.Judged.Zip(_decided)
        .Where(item => item.Second is { Standing: PropertyStanding.Broken } broken && broken.Step <= step)
        .ToLookup(item => item.Second!.Value.Step, item => $"Broken: {item.First.Text.TrimEnd('.')}.");

    private static PropertyStanding Judge(Property<TState> property, TState state, bool isEnd) =>
        (property.Kind, property.IsDecidedBy(state)) switch
        {
            (PropertyKind.Always or PropertyKind.Never, true) => PropertyStanding.Broken,
            (_, true) => PropertyStanding.Met,
            (PropertyKind.Eventually, false) when isEnd && property.Whenever is null => PropertyStanding.Broken,
            _ => PropertyStanding.Open,
        };
}
