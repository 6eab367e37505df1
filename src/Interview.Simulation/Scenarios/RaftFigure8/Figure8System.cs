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
    private const int S1 = 0;
    private const int S2 = 1;
    private const int S3 = 2;
    private const int S5 = 4;
    private const int LastTerm = 5;
    private const int OldEntryIndex = 2;
    private const int NewEntryIndex = 3;

    private readonly bool _copiesOldEntry;
    private readonly bool _copiesNewEntry;
    private readonly bool _hasCommand;

    public Figure8System(Settings settings)
        : base(RaftFigure8Story.ReadOptions(settings), LastTerm)
    {
        _copiesOldEntry = settings.Text(RaftFigure8Scenario.CrashPoint) == RaftFigure8Scenario.AfterCopy;
        _copiesNewEntry = settings.IsOn(RaftFigure8Scenario.NewEntryReaches);
        _hasCommand = RaftFigure8Story.HasCommand(settings);
        Initial = new RaftGroup(Sequence.Over(Calls.Node.Options.Begin), Down: 0, Asked: -1, IsAnswered: false)
            .With(S5, isUp: false);
    }

    public override RaftGroup Initial { get; }

    public override ImmutableArray<StateInvariant<RaftGroup>> Promises =>
    [
        new(
            "committed-stays",
            group => RaftSafety.HasCompleteLeaders(group.Processes.AsSpan())
                && RaftSafety.AgreesOnCommitted(group.Processes.AsSpan()),
            group => $"{Name(Leader(group))} leads term {LastTerm} without an entry that S1 had committed."),
    ];

    public override IEnumerable<GuardedCommand<RaftGroup>> Commands(RaftGroup state) =>
        [.. ListRpcCommands(state), SendCommand(state), Crash(state), RestartS5(state)];

    protected override string? WhyNotCopy(RaftGroup group, int leader, int follower)
    {
        if (leader != S1)
        {
            return null;
        }

        if (follower > S3)
        {
            return "S1 reaches only S2 and S3 in this model.";
        }

        if (!_copiesNewEntry && Has(group, S1, NewEntryIndex))
        {
            return "With these settings, the term 4 entry stays on S1.";
        }

        if (follower != S3 || _copiesOldEntry)
        {
            return null;
        }

        if (!_copiesNewEntry)
        {
            return "With these settings, S1 crashes before it copies to S3.";
        }

        if (!Has(group, S1, NewEntryIndex))
        {
            return "With these settings, S3 gets the term 2 entry along with a new one.";
        }

        return null;
    }

    protected override string? WhyNotStand(RaftGroup group, int server) =>
        group.IsUp(S1) ? "S1 leads term 4." : null;

    private static int Leader(RaftGroup group) => group.Servers.Index()
        .First(item => item.Item is { Role: RaftRole.Leader, Term: LastTerm }).Index;

    /// <summary>Determines whether a server's log reaches an index. While S1 leads, the entries are S1's.</summary>
    private static bool Has(RaftGroup group, int server, int entry) => group.Servers[server].Log.LastIndex >= entry;

    private GuardedCommand<RaftGroup> SendCommand(RaftGroup group)
    {
        const string Name = "S1 gets a command";
        var command = Calls.Node.Options.Clients[0].Operations[0] with { Client = Client, Serial = 1 };
        if (WhyNotSendCommand(group) is { } refusal)
        {
            return Cannot(Name, group, refusal, S1);
        }

        return Can(Name, group with { Servers = Calls.Submit(group.Servers, S1, command), Asked = S1 }, writer =>
            writer.Exchange(Client, S1, "C1 sends S1 a command.", "S1 stores it as entry 3, of term 4."));
    }

    private string? WhyNotSendCommand(RaftGroup group)
    {
        if (!group.IsUp(S1))
        {
            return "S1 is down.";
        }

        if (!_hasCommand)
        {
            return "With these settings, S1 gets no command.";
        }

        if (Has(group, S1, NewEntryIndex))
        {
            return "The client sends one command.";
        }

        if (_copiesOldEntry && !_copiesNewEntry && !Has(group, S3, OldEntryIndex))
        {
            return "With these settings, S1 copies the term 2 entry first.";
        }

        return null;
    }

    private GuardedCommand<RaftGroup> Crash(RaftGroup group)
    {
        const string Name = "S1 crashes";
        if (!group.IsUp(S1))
        {
            return Cannot(Name, group, "It's already down.", S1, TraceEventKind.Crash);
        }

        if (_copiesOldEntry && !Has(group, S3, OldEntryIndex))
        {
            return Cannot(
                Name, group, "With these settings, S1 copies the term 2 entry to S3 first.", S1, TraceEventKind.Crash);
        }

        var isNewEntryCopied = Has(group, S2, NewEntryIndex) && Has(group, S3, NewEntryIndex);
        if (_copiesNewEntry && !isNewEntryCopied)
        {
            return Cannot(
                Name,
                group,
                "With these settings, the term 4 entry reaches S2 and S3 first.",
                S1,
                TraceEventKind.Crash);
        }

        return Can(Name, group.With(S1, isUp: false), S1, TraceEventKind.Crash);
    }

    private static GuardedCommand<RaftGroup> RestartS5(RaftGroup group)
    {
        const string Name = "S5 is back";
        if (group.IsUp(S5))
        {
            return Cannot(Name, group, "It is up.", S5, TraceEventKind.Restart);
        }

        if (group.IsUp(S1))
        {
            return Cannot(Name, group, "It comes back after S1 crashes.", S5, TraceEventKind.Restart);
        }

        return Can(Name, group.With(S5, isUp: true), S5, TraceEventKind.Restart);
    }
}
