using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Leases;
using Numbers = Interview.Simulation.Formulas.Leases.Redlock;

namespace Interview.Simulation.Scenarios.Redlock;

/// <summary>Two clients that request the same lock, with server faults in between.</summary>
/// <remarks>
/// Client 1 contacts all servers at time 0, has its last response after the elapsed time, and releases its keys if it
/// fails. Client 2 then contacts all servers immediately, while client 1's lock is still valid. The restart affects S1
/// and the clock jump affects S2, both of which granted the lock to client 1.
/// </remarks>
/// <param name="Servers">N, the number of lock servers.</param>
/// <param name="Down">The number of servers that are down for both clients, highest-numbered first.</param>
/// <param name="TtlMs">The time to live in milliseconds.</param>
/// <param name="ElapsedMs">How long client 1 took to collect responses.</param>
/// <param name="Restart">Whether and how S1 restarts.</param>
/// <param name="JumpMs">How far the clock of S2 jumps forward.</param>
/// <param name="ReachesAll">Whether client 1 reaches every live server, or only a majority.</param>
public sealed record RedlockModel(
    int Servers, int Down, int TtlMs, int ElapsedMs, string Restart, int JumpMs, bool ReachesAll)
{
    private const string FirstClient = "C1";
    private const string SecondClient = "C2";
    private const int S1 = 0;
    private const int S2 = 1;

    public int Majority => Numbers.Majority(Servers).Value;

    public decimal Validity => Numbers.Validity(TtlMs, ElapsedMs).Value;

    /// <summary>A description of when the lock expired, such as <c>expired 4,018.5 ms ago</c>.</summary>
    public string Expired => Validity == 0 ? "has just expired" : $"expired {ProseNumber.Of(-Validity, 2)} ms ago";

    /// <summary>A description of how long client 1's lock stays valid, or of when it expired.</summary>
    public string TimeLeft => Validity > 0 ? $"{ProseNumber.Of(Validity, 2)} ms left" : Expired;

    public int Live => Servers - Down;

    /// <summary>How many servers grant the lock to client 1: the lowest-numbered ones.</summary>
    public int FirstGrants => ReachesAll ? Live : Math.Min(Majority, Live);

    public bool FirstHolds => FirstGrants >= Majority && Validity > 0;

    public bool SecondHolds => SecondGrants.Length >= Majority;

    /// <summary>Whether the jump makes S2 drop the key.</summary>
    public bool JumpForgets => FirstHolds && JumpMs > 0 && !GetServerAfterFaults(S2).IsHeldAt(ElapsedMs);

    /// <summary>The zero-based indexes of the servers that grant the lock to client 2.</summary>
    public ImmutableArray<int> SecondGrants => [.. Enumerable.Range(0, Live).Where(GrantsToSecondClient)];

    public int Holders => (FirstHolds ? 1 : 0) + (SecondHolds ? 1 : 0);

    public static RedlockModel Of(Settings settings)
    {
        var servers = int.Parse(settings.Text(RedlockScenario.Servers), CultureInfo.InvariantCulture);
        return new(
            servers,
            Math.Min(settings.Whole(RedlockScenario.Down), servers),
            settings.Whole(RedlockScenario.Ttl),
            settings.Whole(RedlockScenario.Elapsed),
            settings.Text(RedlockScenario.Restart),
            settings.Whole(RedlockScenario.Jump),
            settings.Text(RedlockScenario.Reached) == "all");
    }

    /// <summary>Determines whether a live server responds to client 2. S1 doesn't after a delayed restart.</summary>
    internal bool Answers(int server) => server != S1 || Restart != "delayed";

    private bool GrantsToSecondClient(int server) =>
        Answers(server) && GetServerAfterFaults(server).Acquire(SecondClient, TtlMs, ElapsedMs).Holder == SecondClient;

    /// <summary>Returns a server's state after client 1's attempt and the faults, as client 2 finds it.</summary>
    private LockServer GetServerAfterFaults(int server)
    {
        var state = LockServer.Empty;
        if (server < FirstGrants)
        {
            state = state.Acquire(FirstClient, TtlMs, nowMs: 0);
        }

        if (!FirstHolds)
        {
            state = state.Release(FirstClient);
        }

        return server switch
        {
            S1 when Restart == "without-fsync" => state.Restart(),
            S2 => state.AdvanceClock(JumpMs),
            _ => state,
        };
    }
}
