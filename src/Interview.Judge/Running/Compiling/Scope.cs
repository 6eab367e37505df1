using Interview.Judge.Reading;

namespace Interview.Judge.Running.Compiling;

/// <summary>The variables of one routine. Names are resolved only after the whole module has been read.</summary>
internal sealed class Scope(RoutineKind kind, Scope? outer)
{
    private readonly Dictionary<string, int> _own = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, int> _captured = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, bool> _isGlobal = [with(StringComparer.Ordinal)];

    public List<string> Variables { get; } = [];

    public SortedSet<int> Cells { get; } = [];

    public List<(int Outer, int Own)> Captures { get; } = [];

    /// <summary>Notes that a name is assigned here.</summary>
    public void Bind(string name)
    {
        // A module's names are globals, except for the compiler's temporaries.
        var canBeLocal = kind != RoutineKind.Module || name[0] == '.';
        if (canBeLocal && !_isGlobal.ContainsKey(name) && !_own.ContainsKey(name))
        {
            _own[name] = Add(name);
        }
    }

    /// <summary>Binds the target of <c>:=</c>, which belongs to the function around a comprehension.</summary>
    public void BindOutside(string name)
    {
        if (kind == RoutineKind.Comprehension)
        {
            Declare(name, isGlobal: false);
            outer!.BindOutside(name);
        }

        Bind(name);
    }

    /// <summary>Notes a <c>global</c> or a <c>nonlocal</c>; false if the name has been assigned already.</summary>
    public bool Declare(string name, bool isGlobal)
    {
        _isGlobal[name] = isGlobal;
        return !_own.ContainsKey(name);
    }

    /// <summary>Whether a name was declared <c>nonlocal</c>, and no outer function has it.</summary>
    public bool LacksOwner(string name)
    {
        var isNonlocal = _isGlobal.TryGetValue(name, out var isGlobal) && !isGlobal;
        return kind == RoutineKind.Function && isNonlocal && Find(name) < 0;
    }

    /// <summary>Resolves a name to its variable slot, or -1 for a global.</summary>
    public int Find(string name)
    {
        if (_own.TryGetValue(name, out var own))
        {
            return own;
        }

        return _isGlobal.GetValueOrDefault(name) ? -1 : Capture(name);
    }

    public bool IsCaptured(int variable) => _captured.ContainsValue(variable);

    private int Capture(string name)
    {
        if (_captured.TryGetValue(name, out var known))
        {
            return known;
        }

        var outerSlot = outer?.Share(name) ?? -1;
        if (outerSlot < 0)
        {
            return -1;
        }

        var ownSlot = Add(name);
        _captured[name] = ownSlot;
        Captures.Add((outerSlot, ownSlot));
        return ownSlot;
    }

    /// <summary>Resolves a name for inner functions, which can't see class-level variables.</summary>
    private int Share(string name)
    {
        if (kind == RoutineKind.Class)
        {
            return Capture(name);
        }

        if (!_own.TryGetValue(name, out var own))
        {
            return Find(name);
        }

        Cells.Add(own);
        return own;
    }

    private int Add(string name)
    {
        Variables.Add(name);
        return Variables.Count - 1;
    }
}
