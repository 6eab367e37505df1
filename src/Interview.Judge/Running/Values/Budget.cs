namespace Interview.Judge.Running.Values;

/// <summary>
/// The work limit for one judgment, in units of about one instruction. It's independent of real time.
/// </summary>
internal sealed class Budget(long work, CancellationToken cancel)
{
    /// <summary>The maximum number of items in a container or characters in a string.</summary>
    public const int MaxItems = 100_000;

    private const int ChunkSize = 100_000;
    private const int NarrationUnits = 25_000_000;

    private long _granted;
    private long _leftInChunk;

    /// <summary>The fraction of the budget that's spent, from 0 to 1.</summary>
    public double Used => (double)_granted / work;

    public static int CheckLimit(long items)
    {
        if (items > MaxItems)
        {
            throw OverBudgetException.Memory;
        }

        return (int)Math.Max(items, 0);
    }

    public void Spend(long units)
    {
        _leftInChunk -= units;
        if (_leftInChunk < 0)
        {
            TakeChunk();
        }
    }

    /// <summary>Grants a new allowance of work, by default enough to narrate the run that a search found.</summary>
    public void Renew(long units = NarrationUnits)
    {
        _granted = work - units;
        _leftInChunk = 0;
    }

    private void TakeChunk()
    {
        cancel.ThrowIfCancellationRequested();
        _granted += ChunkSize - _leftInChunk;
        _leftInChunk = ChunkSize;
        if (_granted > work)
        {
            throw new OverBudgetException("takes more work than the judge can do");
        }
    }
}

/// <summary>The exception thrown when a program exceeds one of the judge's resource limits.</summary>
/// <param name="message">What the running line does, such as "starts more than 50 threads".</param>
internal sealed class OverBudgetException(string message) : Exception(message)
{
    public static OverBudgetException Memory => new("needs more memory than the judge has");
}
