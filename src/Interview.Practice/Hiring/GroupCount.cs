namespace Interview.Practice.Hiring;

/// <summary>How many people of a group advanced, and how many didn't.</summary>
public sealed record GroupCount
{
    /// <summary>Counts a group.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A number is negative.</exception>
    public GroupCount(int advanced, int declined)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(advanced);
        ArgumentOutOfRangeException.ThrowIfNegative(declined);
        Advanced = advanced;
        Declined = declined;
    }

    /// <summary>The number of candidates who advanced.</summary>
    public int Advanced { get; }

    /// <summary>The number of candidates who were declined.</summary>
    public int Declined { get; }

    /// <summary>The total number of candidates.</summary>
    public int All => Advanced + Declined;
}
