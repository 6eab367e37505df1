using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.RaftFigure8;

/// <summary>The <c>raft-figure8</c> state machine: RPCs in any order that the settings allow.</summary>
/// <remarks>
/// The model starts at figure 8 (c) and is bounded. S1 leads term 4, reaches only S2 and S3, gets one command, and
/// crashes permanently. Then S5 recovers, and there is one more term, in which any of S2 to S5 may run for leader. A
/// request and its response are one step.
/// </remarks>
internal sealed class Figure8System : RaftGroupSystem
{
    private const int LastTerm = 5;
    private const int OldEntry = 2;
    private const int NewEntry = 3;

    private readonly bool _copies;
    private readonly bool _reaches;
    private readonly bool _hasCommand;

    public Figure8System(Settings settings)
        : base(RaftFigure8Story.ReadOptions(settings), LastTerm)
    {
        _copies = settings.Text(RaftFigure8Scenario.CrashPoint) == RaftFigure8Scenario.AfterCopy;
        _reaches = settings.IsOn(RaftFigure8Scenario.NewEntryReaches);
        _hasCommand = RaftFigure8Story.HasCommand(settings);
        Initial = new RaftGroup(Sequence.Over(Calls.Node.Options.Begin), 0, Asked: -1, IsAnswered: false)
            .With(4, isUp: false);
    }

    public override RaftGroup Initial { get; }

    public override ImmutableArray<Promise<RaftGroup>> Promises =>
    [
        new(
            "committed-stays",
            group => RaftSafety.HasCompleteLeaders(group.Processes.AsSpan())
                && RaftSafety.AgreesOnCommitted(group.Processes.AsSpan()),
            group => $"{Name(Leader(group))} leads term {LastTerm} without an entry that S1 had called committed."),
    ];

    public override IEnumerable<GuardedCommand<RaftGroup>> Commands(RaftGroup state) =>
        [.. ListRpcCommands(state), SendCommand(state), Crash(state), Return(state)];

    protected override string? WhyNotCopy(RaftGroup group, int leader, int follower)
    {
        if (leader > 0)
        {
            return null;
        }

        if (follower > 2)
        {
            return "S1 reaches only S2 and S3 in this model.";
        }

        if (!_reaches && Has(group, 0, NewEntry))
        {
            return "With these settings, the term 4 entry stays on S1.";
        }

        if (follower < 2 || _copies)
        {
            return null;
        }

        if (!_reaches)
        {
            return "With these settings, S1 crashes before it copies to S3.";
        }

        if (!Has(group, 0, NewEntry))
        {
            return "With these settings, S3 gets the term 2 entry along with a new one.";
        }

        return null;
    }

    protected override string? WhyNotStand(RaftGroup group, int server) =>
        group.IsUp(0) ? "S1 leads term 4." : null;

    private static int Leader(RaftGroup group) => group.Servers.Index()
        .First(item => item.Item is { Role: RaftRole.Leader, Term: LastTerm }).Index;

    /// <summary>Determines whether a server's log reaches an index. While S1 leads, the entries are S1's.</summary>
    private static bool Has(RaftGroup group, int server, int entry) => group.Servers[server].Log.LastIndex >= entry;

    private GuardedCommand<RaftGroup> SendCommand(RaftGroup group)
    {
        const string Name = "S1 gets a command";
        var refusal = !group.IsUp(0) ? "S1 is down."
            : !_hasCommand ? "With these settings, S1 gets no command."
            : Has(group, 0, NewEntry) ? "The client sends one command."
            : _copies && !_reaches && !Has(group, 2, OldEntry)
                ? "With these settings, S1 copies the term 2 entry first."
            : null;
        var command = Calls.Node.Options.Clients[0].Operations[0] with { Client = Client, Serial = 1 };
        if (refusal is not null)
        {
            return Cannot(Name, group, refusal);
        }

        return Can(Name, group with { Servers = Calls.Submit(group.Servers, 0, command), Asked = 0 }, writer =>
            writer.Exchange(Client, 0, "C1 sends S1 a command.", "S1 stores it as entry 3, of term 4."));
    }

    private GuardedCommand<RaftGroup> Crash(RaftGroup group)
    {
        const string Name = "S1 crashes";
        var refusal = !group.IsUp(0) ? "It's already down."
            : _copies && !Has(group, 2, OldEntry) ? "With these settings, S1 copies the term 2 entry to S3 first."
            : _reaches && !(Has(group, 1, NewEntry) && Has(group, 2, NewEntry))
                ? "With these settings, the term 4 entry reaches S2 and S3 first."
            : null;
        return refusal is not null
            ? Cannot(Name, group, refusal)
            : Can(Name, group.With(0, isUp: false), 0, TraceEventKind.Crash);
    }

    private static GuardedCommand<RaftGroup> Return(RaftGroup group)
    {
        const string Name = "S5 is back";
        if (group.IsUp(4))
        {
            return Cannot(Name, group, "It is up.");
        }

        if (group.IsUp(0))
        {
            return Cannot(Name, group, "It comes back after S1 crashes.");
        }

        return Can(Name, group.With(4, isUp: true), 4, TraceEventKind.Restart);
    }
}
