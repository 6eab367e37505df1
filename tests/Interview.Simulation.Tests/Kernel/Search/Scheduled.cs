using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>
/// A table system with a reference implementation of fairness. Actions 0 and 1 are processes, and 2 is optional.
/// </summary>
internal sealed class Scheduled(TableSystem table) : ISystem<int, int>, IProcesses<int>
{
    public int Initial => 0;

    public void Enabled(in int state, ICollection<int> into) => table.Enabled(state, into);

    public bool TryApply(in int state, in int action, out int next) => table.TryApply(state, action, out next);

    public ulong Fingerprint(in int state) => table.Fingerprint(state);

    public int ProcessOf(in int action) => action;

    public bool IsOptional(in int action) => action == 2;

    /// <summary>Determines whether a run can end, or cycle forever, with the property still pending.</summary>
    public bool IsBroken(Property<int> property)
    {
        var owing = property.Whenever is null ? [0] : Reached([0], _ => true).Where(property.Whenever);
        int[] unmet = [.. Reached(owing.Where(state => !property.Holds(state)), state => !property.Holds(state))];
        return Array.Exists(unmet, state => IsEnd(state, property.Fairness))
            || Enumerable.Range(1, (1 << unmet.Length) - 1)
                .Select(bits => unmet.Where((_, index) => (bits >> index & 1) != 0).ToHashSet())
                .Where(set =>
                    set.All(state => Reached(table.After(state).Where(set.Contains), set.Contains).SetEquals(set)))
                .Any(set => IsFair(
                    [.. set.SelectMany(Steps).Where(step => set.Contains(step.To))], property.Fairness));
    }

    public bool Breaks(Property<int> property, Path<int, int> path)
    {
        var since = path.States.Select(property.Holds).ToList().LastIndexOf(true) + 1;
        var isOwed = property.Whenever is null ? since == 0 : path.States.Skip(since).Any(property.Whenever);
        var steps = path.Actions.Select((action, step) => (path.States[step], action, path.States[step + 1]));
        return isOwed && (path.LoopStart is { } start
            ? since <= start && IsFair([.. steps.Skip(start)], property.Fairness)
            : IsEnd(path.Last, property.Fairness));
    }

    private bool IsEnd(int state, Fairness fairness) =>
        fairness == Fairness.None ? !Steps(state).Any() : !CanMove(state, 0) && !CanMove(state, 1);

    private bool IsFair((int From, int Action, int To)[] loop, Fairness fairness) =>
        Enumerable.Range(0, 2).All(process =>
        fairness == Fairness.None
        || loop.Any(step => step.Action == process && step.To != step.From)
        || loop.Count(step => CanMove(step.From, process)) < (fairness == Fairness.Weak ? loop.Length : 1));

    private bool CanMove(int state, int process) =>
        Steps(state).Any(step => step.Action == process && step.To != state);

    private IEnumerable<(int From, int Action, int To)> Steps(int state) => Enumerable.Range(0, 3)
        .Select(action => (From: state, Action: action, To: table.TryApply(state, action, out var next) ? next : -1))
        .Where(step => step.To >= 0);

    private HashSet<int> Reached(IEnumerable<int> first, Func<int, bool> isWithin)
    {
        var reached = first.ToHashSet();
        for (var round = 0; round < table.States; round++)
        {
            reached.UnionWith([.. reached.SelectMany(table.After).Where(isWithin)]);
        }

        return reached;
    }
}
