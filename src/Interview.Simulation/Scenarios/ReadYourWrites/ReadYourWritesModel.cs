using System.Collections.Immutable;
using Interview.Simulation.Histories.Sessions;

namespace Interview.Simulation.Scenarios.ReadYourWrites;

/// <summary>One write at second 0, and a read at each of the seconds 0 to 29.</summary>
/// <remarks>
/// The write is visible on the leader immediately, and on every replica from second <see cref="Lag"/> on. With a window
/// w, the leader serves reads before second w. Other events in a given second precede that second's read.
/// </remarks>
public sealed class ReadYourWritesModel
{
    public const int Reads = 30;
    internal const string Client = "client";
    private const string Key = "profile";
    private const int OldVersion = 0;
    private const int NewVersion = 1;

    private readonly string _strategy;

    public ReadYourWritesModel(Settings settings)
    {
        Lag = settings.Whole(ReadYourWritesScenario.Lag);
        Window = settings.Whole(ReadYourWritesScenario.Window);
        Replicas = settings.Whole(ReadYourWritesScenario.Replicas);
        _strategy = settings.Text(ReadYourWritesScenario.Strategy);
        var reads = Enumerable.Range(0, Reads)
            .Select(second => SessionOperation.Read(Client, Key, IsFresh(second) ? NewVersion : OldVersion));
        Verdict = SessionGuarantees.Check(
            SessionGuarantee.ReadYourWrites, [SessionOperation.Write(Client, Key, NewVersion), .. reads]);

        // The write is operation 0, so the read at second s is operation s + 1.
        StaleReads = [.. Verdict.Breaches.Select(breach => breach.Later - 1)];
    }

    /// <summary>When the replicas have the write, in seconds.</summary>
    public int Lag { get; }

    /// <summary>How long the leader serves reads after the write, in seconds; used with that strategy only.</summary>
    public int Window { get; }

    public int Replicas { get; }

    /// <summary>The result of checking the session for read-your-writes consistency.</summary>
    public SessionVerdict Verdict { get; }

    /// <summary>The seconds of the reads that miss the write, in order.</summary>
    public ImmutableArray<int> StaleReads { get; }

    /// <summary>The number of reads that the leader serves.</summary>
    public int LeaderReads => Enumerable.Range(0, Reads).Count(IsByLeader);

    /// <summary>The second at which reads start going to replicas, or null if they never do.</summary>
    public int? ReplicaFrom => _strategy switch
    {
        ReadYourWritesScenario.LeaderAlways => null,
        ReadYourWritesScenario.LeaderWindow => Window,
        ReadYourWritesScenario.PositionToken => Lag,
        _ => 0,
    };

    /// <summary>Whether a read carries the position of the write, so that a replica knows that it is behind.</summary>
    public bool HasToken => _strategy == ReadYourWritesScenario.PositionToken;

    /// <summary>Whether all reads that go to replicas go to the same one.</summary>
    public bool IsSticky => _strategy == ReadYourWritesScenario.StickyReplica;

    /// <summary>Whether the leader confirms a write only once R1 has it in its log. Applying it takes longer.</summary>
    public bool IsSemiSync => _strategy == ReadYourWritesScenario.SemiSync;

    /// <summary>Determines whether the leader serves the read at the given second.</summary>
    internal bool IsByLeader(int second) => ReplicaFrom is not { } from || second < from;

    private bool IsFresh(int second) => IsByLeader(second) || second >= Lag;
}
