using Interview.Simulation.Programs.Sql;

namespace Interview.Simulation.Programs;

/// <summary>The local variables of the thread that's being read.</summary>
/// <remarks>
/// A query stores a column in a local of the same name, such as <c>:balance</c>. The colon keeps it apart from the
/// shared variable, and is optional wherever only the local can be meant.
/// </remarks>
/// <param name="counters">The program's counters, which a thread reads like locals.</param>
internal sealed class LocalNames(IEnumerable<string> counters)
{
    public const string RowCount = ":rowcount";

    private readonly HashSet<string> _names = [with(StringComparer.Ordinal)];
    private readonly HashSet<string> _neverNull = [with(StringComparer.Ordinal)];

    /// <summary>The locals that a query sets to something other than the column's value.</summary>
    public Dictionary<string, UnknownValue> Unknown { get; } = [with(StringComparer.Ordinal)];

    /// <summary>Whether a <c>SELECT *</c> has set locals whose names aren't known yet.</summary>
    public bool HasAllColumns { get; set; }

    public static string FromColumn(string name) => $":{name.ToLowerInvariant()}";

    /// <summary>Adds a local, or records that it's set again.</summary>
    /// <param name="canBeNull">Whether a missing value is NULL in it, instead of 0.</param>
    public void Add(string local, bool canBeNull)
    {
        _names.Add(local);
        _neverNull.Remove(local);
        if (!canBeNull)
        {
            _neverNull.Add(local);
        }
    }

    public bool CanBeNull(string name) => !_neverNull.Contains(name) && !IsCounter(name);

    public bool Contains(string name) => IsDeclared(name) || _names.Contains(FromColumn(name));

    /// <summary>Returns the local that a name means, with or without its colon.</summary>
    public string Resolve(string name)
    {
        if (IsDeclared(name) || name.StartsWith(':'))
        {
            return name;
        }

        return HasAllColumns || _names.Contains(FromColumn(name)) ? FromColumn(name) : name;
    }

    public bool IsCounter(string name) => counters.Contains(name, StringComparer.Ordinal);

    private bool IsDeclared(string name) => _names.Contains(name) || IsCounter(name);
}
