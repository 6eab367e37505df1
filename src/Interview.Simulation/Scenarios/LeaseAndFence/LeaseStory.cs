using System.Collections.Immutable;
using Interview.Simulation.Formulas.Leases;

namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>The timeline of two successive leaseholders, A and B, writing to shared storage, in milliseconds.</summary>
/// <remarks>
/// A acquires the lease at 0 with token 33, and writes after its pause without rechecking the lease. When A's lease
/// expires, B acquires it with token 34, reads immediately, and writes 2 s later. At equal times, B's grant and read
/// come first, then A's write, then B's write. If A crashes instead of pausing, it never writes.
/// </remarks>
public sealed class LeaseStory
{
    /// <summary>The fencing token of client A, the first leaseholder.</summary>
    public const long TokenOfA = 33;

    /// <summary>The fencing token of client B, the second leaseholder.</summary>
    public const long TokenOfB = 34;

    /// <summary>The time between B's read and its write.</summary>
    private const long WorkOfBMs = 2000;

    /// <summary>The minimum time that the run continues after the write that it waits for.</summary>
    private const long AfterWriteMs = 5000;

    private LeaseStory(Settings settings, long minHorizonMs)
    {
        PausedAtMs = 1000L * settings.Whole(LeaseAndFenceScenario.PauseStart);
        Crashes = settings.IsOn(LeaseAndFenceScenario.Crash);
        WriteOfAMs = Crashes ? PausedAtMs : PausedAtMs + (1000L * settings.Whole(LeaseAndFenceScenario.Pause));
        Granted = new Lease(1000 * settings.Whole(LeaseAndFenceScenario.Ttl), GrantedAtMs: 0);
        Last = settings.IsOn(LeaseAndFenceScenario.Renewal) ? Granted.RenewedUntil(PausedAtMs) : Granted;
        Fences = settings.IsOn(LeaseAndFenceScenario.Fencing);
        Announces = settings.IsOn(LeaseAndFenceScenario.Announce);
        Precaution = settings.Text(LeaseAndFenceScenario.Precaution);
        HorizonMs = Math.Max(minHorizonMs, AwaitedWriteMs + AfterWriteMs);
    }

    /// <summary>Client A's original lease, granted at time 0.</summary>
    public Lease Granted { get; }

    /// <summary>Client A's lease after its last renewal, or the original if it was never renewed.</summary>
    public Lease Last { get; }

    /// <summary>The number of times client A renews its lease.</summary>
    public int Renewals =>
        Enumerable.Range(1, int.MaxValue).TakeWhile(k => Granted.RenewalAt(k) <= Last.GrantedAtMs).Count();

    /// <summary>The time at which client A pauses or crashes.</summary>
    public long PausedAtMs { get; }

    /// <summary>Whether client A crashes instead of pausing.</summary>
    public bool Crashes { get; }

    /// <summary>The time at which client A resumes and writes. If it crashes, that's the time of the crash.</summary>
    public long WriteOfAMs { get; }

    /// <summary>The time at which client B acquires the lease.</summary>
    public long GrantOfBMs => Last.EndsAtMs;

    /// <summary>The time at which client B writes.</summary>
    public long WriteOfBMs => ReadOfBMs + WorkOfBMs;

    /// <summary>How long after A stops B starts its work, or 0 if it has already started.</summary>
    public long TakeoverMs => Math.Max(0, ReadOfBMs - PausedAtMs);

    /// <summary>When the run ends.</summary>
    public long HorizonMs { get; }

    /// <summary>Whether storage checks fencing tokens and rejects stale ones.</summary>
    public bool Fences { get; }

    /// <summary>Whether client B registers its fencing token with storage before it reads.</summary>
    public bool Announces { get; }

    /// <summary>The requests that storage handles before the run ends, in order.</summary>
    public ImmutableArray<StorageStep> Steps { get; private set; } = [];

    /// <summary>The name of the client whose value is in storage at the end.</summary>
    public string Stored => Steps.Last(step => step.Kind == StorageStepKind.Write).After.Value ?? "nothing";

    /// <summary>Client A's write request and its outcome.</summary>
    /// <exception cref="InvalidOperationException">A crashes or gives up, and doesn't write.</exception>
    public StorageStep StepOfA => Steps.Single(step => step is { Kind: StorageStepKind.Write, Token: TokenOfA });

    /// <summary>The client whose applied write was overwritten without being read, or null if none was.</summary>
    public string? Lost => Steps.Select(step => step.Loses).FirstOrDefault(lost => lost is not null);

    /// <summary>Whether storage applies a write after it has seen a higher fencing token.</summary>
    public bool AppliesSmallerAfterLarger => Steps.Any(step => step.IsOutOfOrder);

    public string Precaution { get; }

    /// <summary>How long B waits between getting the lease and using it.</summary>
    public long WaitOfBMs => Precaution == LeaseAndFenceScenario.Wait ? Granted.TtlMs : 0;

    internal long ReadOfBMs => GrantOfBMs + WaitOfBMs;

    /// <summary>Whether A asks the lock service before it writes. Its pause starts right after the answer.</summary>
    internal bool Rechecks => Precaution == LeaseAndFenceScenario.Recheck && !Crashes;

    /// <summary>Whether A hears that its lease has expired, and so never writes.</summary>
    public bool GivesUp => Rechecks && PausedAtMs >= Last.EndsAtMs;

    internal bool IsWriteOfAApplied => HasWriteOfA && StepOfA.Applied;

    /// <summary>The time of the write that the run waits for: A's, or B's if A crashes.</summary>
    internal long AwaitedWriteMs => Crashes ? WriteOfBMs : WriteOfAMs;

    private bool HasWriteOfA => !GivesUp && !Crashes;

    /// <summary>Computes the timeline for the given settings of the <c>lease-and-fence</c> scenario.</summary>
    internal static LeaseStory Of(Settings settings) => Create(settings, minHorizonMs: 20_000);

    /// <summary>Applies requests to empty storage in the given order, and returns the outcome of each.</summary>
    /// <param name="requests">Each request's arrival time in milliseconds, fencing token, and type.</param>
    internal ImmutableArray<StorageStep> Answers(IEnumerable<(long AtMs, long Token, StorageStepKind Kind)> requests)
    {
        var storage = Fences ? FencedStorage.Fenced : FencedStorage.Open;
        string? knownToB = null;
        var steps = ImmutableArray.CreateBuilder<StorageStep>();
        foreach (var (atMs, token, kind) in requests)
        {
            var after = kind switch
            {
                StorageStepKind.Announce => storage.RecordToken(token),
                StorageStepKind.Write => storage.Write(token, GetName(token)),
                _ => storage,
            };
            var applied = kind == StorageStepKind.Write && storage.Accepts(token);
            var known = token == TokenOfB ? knownToB : null;
            var overwrites = applied && storage.Value is not null;
            var overwritesUnread = overwrites && storage.Value != known && storage.Value != GetName(token);
            var lostWriter = overwritesUnread ? storage.Value : null;
            var isStale = overwrites && storage.HighestToken > token;
            steps.Add(new StorageStep(atMs, token, kind, storage, after, applied, isStale, lostWriter));
            if (kind == StorageStepKind.Read)
            {
                knownToB = storage.Value;
            }

            storage = after;
        }

        return steps.ToImmutable();
    }

    /// <summary>Returns the name of the client that holds a fencing token: "A" or "B".</summary>
    /// <param name="token">33 or 34.</param>
    internal static string GetName(long token) => token == TokenOfA ? "A" : "B";

    /// <summary>Computes the timeline up to at least the given time.</summary>
    internal static LeaseStory Create(Settings settings, long minHorizonMs)
    {
        var story = new LeaseStory(settings, minHorizonMs);
        story.Steps = story.Answers(story.Plan());
        return story;
    }

    private IEnumerable<(long AtMs, long Token, StorageStepKind Kind)> Plan()
    {
        List<(long AtMs, long Token, StorageStepKind Kind)> plan = [];
        if (Announces)
        {
            plan.Add((ReadOfBMs, TokenOfB, StorageStepKind.Announce));
        }

        plan.Add((ReadOfBMs, TokenOfB, StorageStepKind.Read));
        if (HasWriteOfA)
        {
            plan.Add((WriteOfAMs, TokenOfA, StorageStepKind.Write));
        }

        plan.Add((WriteOfBMs, TokenOfB, StorageStepKind.Write));
        return plan.Where(step => step.AtMs <= HorizonMs).OrderBy(step => step.AtMs);
    }
}

/// <summary>A leaseholder's request to storage, and its outcome.</summary>
/// <param name="AtMs">The arrival time, in milliseconds.</param>
/// <param name="Token">The sender's fencing token.</param>
/// <param name="Kind">The type of request.</param>
/// <param name="Before">The storage state before the request.</param>
/// <param name="After">The storage state after the request.</param>
/// <param name="Applied">Whether the request is a write that was applied.</param>
/// <param name="IsOutOfOrder">Whether the write was applied after a higher token had been seen.</param>
/// <param name="Loses">The client whose unread write this request overwrote, or null if none.</param>
public sealed record StorageStep(
    long AtMs, long Token, StorageStepKind Kind, FencedStorage Before, FencedStorage After, bool Applied,
    bool IsOutOfOrder, string? Loses);

/// <summary>The types of request that a leaseholder can send to storage.</summary>
public enum StorageStepKind
{
    /// <summary>Registers the leaseholder's fencing token.</summary>
    Announce,

    /// <summary>Reads the stored value.</summary>
    Read,

    /// <summary>Writes a value.</summary>
    Write,
}
