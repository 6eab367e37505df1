namespace Interview.Simulation.Formulas.Resilience;

/// <summary>An immutable circuit breaker. Each transition returns the updated breaker.</summary>
/// <remarks>
/// M. Nygard, "Release It!", 2007, chapter 5. The states and transitions follow Polly v8. A failed probe reopens the
/// breaker as of the time of the failure. Times are integers in any unit and must not decrease.
/// </remarks>
public sealed record CircuitBreaker
{
    /// <summary>Creates a closed breaker.</summary>
    /// <param name="health">The policy that tracks call outcomes and decides when to open.</param>
    /// <param name="openFor">How long it stays open before a probe; from 1.</param>
    /// <param name="probes">How many probes in a row must succeed before it closes; from 1 to 1000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public CircuitBreaker(IBreakerHealth health, long openFor, int probes = 1)
    {
        Health = health;
        OpenFor = Required.Within(openFor, 1, long.MaxValue / 4);
        Probes = Required.Within(probes, 1, 1000);
    }

    /// <summary>The policy that tracks call outcomes and decides when to open.</summary>
    public IBreakerHealth Health { get; private init; }

    /// <summary>How long the breaker stays open before allowing a trial call.</summary>
    public long OpenFor { get; }

    /// <summary>The number of consecutive successful trial calls needed to close the breaker.</summary>
    public int Probes { get; }

    /// <summary>The current state: closed, open, or half-open.</summary>
    public BreakerPhase Phase { get; private init; }

    /// <summary>The earliest time at which an open breaker allows a trial call.</summary>
    public long OpenUntil { get; private init; }

    /// <summary>The number of successful trial calls while half-open.</summary>
    public int ProbesPassed { get; private init; }

    /// <summary>Whether a half-open breaker has a trial call in flight.</summary>
    public bool IsProbing { get; private init; }

    /// <summary>Determines whether the breaker would allow a call at a given time.</summary>
    /// <param name="at">The time of the call.</param>
    internal bool Permits(long at) => Phase switch
    {
        BreakerPhase.Closed => true,
        BreakerPhase.Open => at >= OpenUntil,
        _ => !IsProbing,
    };

    /// <summary>Returns the breaker after a permitted call starts.</summary>
    /// <param name="at">The time of the call.</param>
    /// <exception cref="InvalidOperationException">The call is not permitted.</exception>
    internal CircuitBreaker Begin(long at)
    {
        if (!Permits(at))
        {
            throw new InvalidOperationException($"The breaker refuses a call at {at}.");
        }

        return Phase == BreakerPhase.Closed ? this : this with { Phase = BreakerPhase.HalfOpen, IsProbing = true };
    }

    /// <summary>Returns the breaker after recording a call's outcome.</summary>
    /// <param name="at">The time that the call ended.</param>
    internal CircuitBreaker End(long at, bool succeeded) => (Phase, succeeded) switch
    {
        (BreakerPhase.Closed, true) => this with { Health = Health.Success(at) },
        (BreakerPhase.Closed, false) => Failed(at),
        (BreakerPhase.HalfOpen, true) when ProbesPassed + 1 < Probes =>
            this with { IsProbing = false, ProbesPassed = ProbesPassed + 1 },
        (BreakerPhase.HalfOpen, true) => new CircuitBreaker(Health.Cleared(), OpenFor, Probes),
        (BreakerPhase.HalfOpen, false) => Opened(Health, at),

        // A call that started before the breaker opened neither closes it nor extends the break.
        _ => this,
    };

    private CircuitBreaker Failed(long at)
    {
        var health = Health.Failure(at);
        return health.ShouldOpen ? Opened(health, at) : this with { Health = health };
    }

    private CircuitBreaker Opened(IBreakerHealth health, long at) => this with
    {
        Health = health,
        Phase = BreakerPhase.Open,
        OpenUntil = at + OpenFor,
        IsProbing = false,
        ProbesPassed = 0,
    };
}

/// <summary>An immutable policy that uses call outcomes to decide when a circuit breaker should open.</summary>
public interface IBreakerHealth
{
    /// <summary>Whether the latest failure should trip the breaker.</summary>
    bool ShouldOpen { get; }

    /// <summary>Returns the policy after recording a successful call.</summary>
    /// <param name="at">The time that the call ended.</param>
    IBreakerHealth Success(long at);

    /// <summary>Returns the policy after recording a failed call.</summary>
    /// <param name="at">The time that the call ended.</param>
    IBreakerHealth Failure(long at);

    /// <summary>Returns the policy with its history cleared, for when the breaker closes.</summary>
    IBreakerHealth Cleared();
}
