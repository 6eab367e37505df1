using System.Collections.Immutable;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Simulation.Sandbox.Systems;

/// <summary>A system that the sandbox offers.</summary>
/// <param name="Id">The system's name in URLs.</param>
/// <param name="Title">Its name on the page.</param>
/// <param name="Promises">The invariants that are checked after every step.</param>
/// <param name="Cells">What the cells beside the cluster mean.</param>
/// <param name="MoreMembers">How many processes besides the servers can crash, such as proposers.</param>
/// <param name="Create">Creates the system for one run.</param>
/// <param name="Rules">The protocol variants: the correct one, followed by the faulty ones.</param>
public sealed record SystemKind(
    string Id,
    string Title,
    string Promises,
    string Cells,
    int MoreMembers,
    Func<SandboxPlan, SandboxRun, SandboxSystem> Create,
    ImmutableArray<(string Id, string Title)> Rules)
{
    internal const string CorrectRule = "right";

    private static readonly (string, string) CorrectRuleOption = (CorrectRule, "By the book");

    public static ImmutableArray<SystemKind> All { get; } =
    [
        new(
            "raft", "Raft", "One leader per term. Saved writes survive. Reads are fresh.",
            "Logs: filled is committed, · is a no-op", 0,
            (plan, run) => new RaftSandbox(plan, run),
            [
                CorrectRuleOption, ("early", "Commit without a majority"), ("forget", "A restart forgets votes"),
                ("blind", "Voters ignore the logs"), ("local", "Read without a majority"),
            ]),
        new(
            "paxos", "Paxos", "One value per slot.", "Slots: filled is chosen", 2,
            (plan, run) => new PaxosSandbox(plan, run),
            [CorrectRuleOption, ("own", "Proposers keep their own value"), ("forget", "A restart forgets everything")]),
        new(
            "quorum", "Quorum store", "Reads are fresh.", "Each server's copy", 0,
            (plan, run) => new QuorumSandbox(plan, run),
            [CorrectRuleOption, ("r1", "Read one copy"), ("w1", "Write one copy"), ("lazy", "No read repair")]),
        new(
            "backup", "Primary and backup", "One primary per epoch. Saved writes survive.", "Logs: filled is saved", 1,
            (plan, run) => new BackupSandbox(plan, run),
            [
                CorrectRuleOption,
                ("async", "Replicate asynchronously"),
                ("any", "Promote any backup"),
                ("unfenced", "No fencing"),
            ]),
        new(
            "commit", "Two-phase commit", "All commit, or all abort.", "Transactions: ✓ commit, ✕ abort, ? in doubt", 0,
            (plan, run) => new CommitSandbox(plan, run),
            [CorrectRuleOption, ("guess", "Abort when in doubt"), ("forget", "A restart forgets the decision")]),
        new(
            "lease", "Leader leases", "One leaseholder at a time.", "Each server's grant", 2,
            (plan, run) => new LeaseSandbox(plan, run),
            [CorrectRuleOption, ("hasty", "Grant right after a restart")]),
        new(
            "swim", "SWIM", "Only crashed members are declared dead.",
            "What each believes: ? suspected, ✕ dead", 0,
            (plan, run) => new SwimSandbox(plan, run),
            [CorrectRuleOption, ("direct", "No indirect pings"), ("hasty", "No time to refute")]),
    ];

    public static SystemKind? Find(string? id) =>
        All.FirstOrDefault(system => string.Equals(system.Id, id, StringComparison.Ordinal));
}
