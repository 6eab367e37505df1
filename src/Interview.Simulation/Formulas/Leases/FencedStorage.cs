namespace Interview.Simulation.Formulas.Leases;

/// <summary>An immutable single-value store that rejects requests with stale fencing tokens.</summary>
/// <param name="Value">The stored value, or null before the first write.</param>
/// <param name="HighestToken">The highest token that the storage has seen; null before the first.</param>
/// <param name="Compares">Whether fencing tokens are checked.</param>
/// <remarks>
/// M. Kleppmann, "How to do distributed locking", 2016; sequencers in M. Burrows, "The Chubby Lock Service", OSDI 2006,
/// section 2.4. What counts is the highest token that the storage has seen, not the highest that was issued.
/// </remarks>
public sealed record FencedStorage(string? Value, long? HighestToken, bool Compares)
{
    /// <summary>An empty store that checks fencing tokens.</summary>
    public static FencedStorage Fenced { get; } = new(null, null, Compares: true);

    /// <summary>An empty store that accepts every request, regardless of its token.</summary>
    public static FencedStorage Open { get; } = new(null, null, Compares: false);

    /// <summary>Determines whether a request with the given fencing token would be accepted.</summary>
    public bool Accepts(long token) => !Compares || HighestToken is null || token >= HighestToken;

    /// <summary>
    /// Returns the store after it sees a token without a write, or unchanged if the token is rejected.
    /// </summary>
    public FencedStorage RecordToken(long token) =>
        Accepts(token) ? this with { HighestToken = Math.Max(token, HighestToken ?? token) } : this;

    /// <summary>Returns the store after a write, or unchanged if the token is rejected.</summary>
    public FencedStorage Write(long token, string value) =>
        Accepts(token) ? RecordToken(token) with { Value = value } : this;
}
