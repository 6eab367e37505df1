using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>A system defined by a transition table with three actions per state.</summary>
internal sealed class TableSystem : ISystem<int, int>
{
    private const int Actions = 3;

    private readonly int[] _cells;

    /// <summary>Creates a system from a transition table.</summary>
    /// <param name="cells">Arbitrary nonnegative numbers. Every three add a state.</param>
    public TableSystem(IEnumerable<int> cells)
    {
        _cells = [.. cells];
        States = 1 + (_cells.Length / Actions);
    }

    public int States { get; }

    public int Initial => 0;

    public void Enabled(in int state, ICollection<int> into)
    {
        for (var action = 0; action < Actions; action++)
        {
            if (TargetOf(state, action) != States)
            {
                into.Add(action);
            }
        }
    }

    public bool TryApply(in int state, in int action, out int next)
    {
        next = TargetOf(state, action);
        return next < States;
    }

    public ulong Fingerprint(in int state) => new Fingerprint().Add(state).Value;

    /// <summary>The targets of all steps from a state.</summary>
    public IEnumerable<int> After(int state) =>
        Enumerable.Range(0, Actions).Select(action => TargetOf(state, action)).Where(target => target < States);

    /// <summary>
    /// Returns the target state, <c>States</c> if the action is disabled, or <c>States + 1</c> if it has no effect.
    /// </summary>
    private int TargetOf(int state, int action) =>
        (state * Actions) + action is var cell && cell < _cells.Length ? _cells[cell] % (States + 2) : States;
}
