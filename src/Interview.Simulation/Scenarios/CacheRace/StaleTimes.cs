using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.CacheRace;

/// <summary>The timing of the interleaving in which the slow reader stores after the delete.</summary>
/// <remarks>
/// Second 0 is the time of the delete. At equal times, expiries and deletes come before the reader's store.
/// </remarks>
public sealed class StaleTimes
{
    /// <summary>The maximum time that a stale price may stay in the cache.</summary>
    public const int MaxSeconds = 60;

    public StaleTimes(Settings settings)
    {
        Policy = settings.Text(CacheRaceScenario.Policy);
        Stall = settings.Whole(CacheRaceScenario.Stall);
        Again = settings.Whole(CacheRaceScenario.Again);
        Ttl = settings.Whole(CacheRaceScenario.Ttl);
    }

    public string Policy { get; }

    /// <summary>The second at which the reader stores its price.</summary>
    public int Stall { get; }

    /// <summary>The time of the second delete, if the policy has one, in seconds.</summary>
    public int Again { get; }

    /// <summary>An entry's lifetime in seconds, or 0 if entries never expire.</summary>
    public int Ttl { get; }

    /// <summary>Whether the cache accepts the reader's price.</summary>
    public bool IsStored => Policy switch
    {
        CacheRaceScenario.Lease => false,
        CacheRaceScenario.Versioned => IsVersionForgotten,
        _ => true,
    };

    /// <summary>Whether the new price, and its version with it, expires before the reader stores its own.</summary>
    public bool IsVersionForgotten => Policy == CacheRaceScenario.Versioned && Ttl > 0 && Ttl <= Stall;

    /// <summary>Whether a second delete removes the old price before it expires.</summary>
    public bool IsDeletedAgain =>
        Policy == CacheRaceScenario.DeleteTwice && Again > Stall && (Ttl == 0 || Again - Stall < Ttl);

    /// <summary>How long the stale price is cached, or null if it stays until the next change.</summary>
    public int? Seconds => this switch
    {
        { IsStored: false } => 0,
        { IsDeletedAgain: true } => Again - Stall,
        { Ttl: > 0 } => Ttl,
        _ => null,
    };

    public bool Holds => Seconds <= MaxSeconds;

    public FactValue Value => Seconds is { } seconds ? new WholeValue(seconds) : new WordValue("until the next change");

    public string Why => this switch
    {
        { IsStored: false, Policy: CacheRaceScenario.Lease } => "The delete cancels the slow reader's token.",
        { IsStored: false } => "The cache has a newer version than the slow reader.",
        { IsDeletedAgain: true } =>
            $"The second delete removes the old price after {ProseNumber.Count(Again - Stall, "second")}.",
        { Ttl: > 0 } => $"The old price expires after {ProseNumber.Count(Ttl, "second")}.",
        _ => "Nothing removes the old price until it changes again.",
    };
}
