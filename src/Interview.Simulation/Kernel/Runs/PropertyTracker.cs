using System.Collections.Immutable;
using Interview.Simulation.Traces;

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
            var standing = Judge(model.Judged[i], state, isEnd);
            if (standing != PropertyStanding.Open)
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

    /// <summary>Returns the broken properties up to a step, grouped by the step that caused them.</summary>
    public ILookup<int, BrokenProperty> GetViolations(int step) => model.Judged.Zip(_decided)
        .Where(item => item.Second is { Standing: PropertyStanding.Broken } broken && broken.Step <= step)
        .ToLookup(item => item.Second!.Value.Step, item => new BrokenProperty(item.First.Text.TrimEnd('.')));

    private static PropertyStanding Judge(Property<TState> property, TState state, bool isEnd)
    {
        if (property.IsDecidedBy(state))
        {
            var isInvariant = property.Kind is PropertyKind.Always or PropertyKind.Never;
            return isInvariant ? PropertyStanding.Broken : PropertyStanding.Met;
        }

        var endsUnmet = isEnd && property.Kind == PropertyKind.Eventually && property.Whenever is null;
        return endsUnmet ? PropertyStanding.Broken : PropertyStanding.Open;
    }
}
