namespace Interview.Judge.Running.Values;

/// <summary>The work that one judgment may do, in units of about one instruction. It never looks at a clock.</summary>
internal sealed class Budget(long work, CancellationToken cancel)
{
    /// <summary>The most items in a container, and the most characters in a string.</summary>
    public const int MostItems = 100_000;

    private const int Portion = 100_000;
    private const int Telling = 25_000_000;

    private long _taken;
    private long _left;

    /// <summary>How much of it is spent, from 0 to 1.</summary>
    public double Used => (double)_taken / work;

    public static int Limited(long items) =>
        items <= MostItems ? (int)Math.Max(items, 0) : throw OverBudgetException.Memory;

    public void Spend(long units)
    {
        if ((_left -= units) < 0)
        {
            TakePortion();
        }
    }

    /// <summary>Leaves a new portion of work, by default for telling the run that a search has found.</summary>
    public void Renew(long units = Telling)
    {
        _taken = work - units;
        _left = 0;
    }

    private void TakePortion()
    {
        cancel.ThrowIfCancellationRequested();
        (_taken, _left) = (_taken - _left + Portion, Portion);
        if (_taken > work)
        {
            throw new OverBudgetException("takes more work than the judge can do");
        }
    }
}

/// <summary>The judge can't go on.</summary>
/// <param name="message">What the running line does, such as "starts more than 50 threads".</param>
internal sealed class OverBudgetException(string message) : Exception(message)
{
    public static OverBudgetException Memory => new("needs more memory than the judge has");
}
