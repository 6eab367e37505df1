namespace Interview.Simulation.Scenarios.RollingDeploy;

/// <summary>A table of customers that starts with one column for their phone numbers.</summary>
/// <remarks>Customers with a number in the same columns are equivalent, so only counts are stored.</remarks>
public sealed class CustomerTable
{
    /// <summary>The old column.</summary>
    public const int Phone = 1;

    /// <summary>The new column.</summary>
    public const int Mobile = 2;

    private const int BothColumns = Phone | Mobile;
    private const int UnseenFlag = 4;
    private const int Kinds = (BothColumns | UnseenFlag) + 1;

    /// <summary>Customer counts, indexed by kind: a bitmask of the populated columns and UnseenFlag.</summary>
    private int[] _customers = new int[Kinds];
    private int _columns = Phone;

    /// <summary>Initializes the table with customers whose phone numbers are in the old column.</summary>
    public CustomerTable(int customers)
    {
        _customers[Phone] = customers;
    }

    /// <summary>Sign-ups that failed.</summary>
    public int Failed { get; private set; }

    /// <summary>Customers in the table.</summary>
    public int Stored => Count(_ => true);

    /// <summary>Customers whose number is in no column.</summary>
    public int Lost => Count(kind => !HasAny(kind, BothColumns));

    /// <summary>Customers who seemed to have no number while it was in the other column.</summary>
    public int Unseen => Count(kind => HasAny(kind, UnseenFlag));

    /// <summary>Counts the phone numbers in a column, or returns null if the column doesn't exist.</summary>
    public int? NumbersIn(int column) => HasAny(_columns, column) ? Count(kind => HasAny(kind, column)) : null;

    /// <summary>Determines whether the table has every column that a version writes.</summary>
    internal bool Accepts(DeployVersion version) => (version.Writes & ~_columns) == 0;

    /// <summary>Adds, copies, renames, or drops a column.</summary>
    /// <param name="step">The step of the plan.</param>
    public void Change(string step)
    {
        switch (step)
        {
            case RollingDeployScenario.Add:
                _columns |= Mobile;
                break;
            case RollingDeployScenario.Copy when _columns == BothColumns:
                Move(kind => HasAny(kind, Phone) ? kind | Mobile : kind);
                break;
            case RollingDeployScenario.Rename:
                _columns = Mobile;
                Move(kind => HasAny(kind, Phone) ? (kind & ~Phone) | Mobile : kind);
                break;
            case RollingDeployScenario.Drop:
                _columns &= ~Phone;
                Move(kind => kind & ~Phone);
                break;
        }
    }

    /// <summary>Inserts a customer with a phone number, or counts a failure if a column is missing.</summary>
    /// <param name="version">The version that the pod runs.</param>
    public void SignUp(DeployVersion version)
    {
        if (Accepts(version))
        {
            _customers[version.Writes]++;
        }
        else
        {
            Failed++;
        }
    }

    /// <summary>
    /// Reads all phone numbers and marks those that the version can't see. Marks none if its column is missing, since
    /// that's an error.
    /// </summary>
    /// <param name="version">The version that the pod runs.</param>
    public void Show(DeployVersion version)
    {
        if (HasAny(_columns, version.Reads))
        {
            Move(kind => IsNumberHiddenFrom(version, kind) ? kind | UnseenFlag : kind);
        }
    }

    private static bool HasAny(int bits, int mask) => (bits & mask) != 0;

    private static bool IsNumberHiddenFrom(DeployVersion version, int kind) =>
        HasAny(kind, BothColumns) && !HasAny(kind, version.Reads);

    private int Count(Func<int, bool> isCounted) =>
        Enumerable.Range(0, Kinds).Where(isCounted).Sum(kind => _customers[kind]);

    private void Move(Func<int, int> getNewKind)
    {
        var after = new int[Kinds];
        for (var kind = 0; kind < Kinds; kind++)
        {
            after[getNewKind(kind)] += _customers[kind];
        }

        _customers = after;
    }
}
