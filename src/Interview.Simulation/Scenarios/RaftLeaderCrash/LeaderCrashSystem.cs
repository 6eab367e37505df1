using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.RaftLeaderCrash;

/// <summary>The <c>raft-leader-crash</c> state machine: RPCs in any order that the settings allow.</summary>
/// <remarks>
/// The model is bounded. S1 leads term 2, replicates the client's only command to the configured number of servers, and
/// crashes permanently. In one more term, any of S2 to S5 may run for leader. A client with no response retries once,
/// at the new leader. A request and its response are one step.
/// </remarks>
internal sealed class LeaderCrashSystem : RaftGroupSystem
{
    private const int S1 = 0;
    private const int LastTerm = 3;
    private const int CommandIndex = 2;

    private readonly int _copies;
    private readonly bool _isAcknowledged;

    public LeaderCrashSystem(Settings settings)
        : base(RaftLeaderCrashStory.ReadOptions(settings.IsOn(RaftLeaderCrashScenario.Serial)), LastTerm)
    {
        _copies = settings.Whole(RaftLeaderCrashScenario.Copies);
        _isAcknowledged = settings.IsOn(RaftLeaderCrashScenario.Acknowledged)
            && _copies >= RaftRules.Majority(RaftLeaderCrashStory.Servers);
        Initial = new(Sequence.Over(Calls.Node.Options.Begin), Down: 0, Asked: -1, IsAnswered: false);
    }

    public override RaftGroup Initial { get; }

    public override ImmutableArray<StateInvariant<RaftGroup>> Promises =>
    [
        new(
            "acknowledged-survives",
            group => !group.IsAnswered || NextLeader(group) is not { } next || HasCommand(group, next),
            group => $"{Name(NextLeader(group)!.Value)} leads without the command that the client saw acknowledged."),
        new(
            "runs-once",
            group => group.Servers.All(server => server.Register.Value <= 1),
            group => $"The command \"add 1\" has run "
                + $"{ProseNumber.Times(group.Servers.Max(server => server.Register.Value))}."),
    ];

    public override IEnumerable<GuardedCommand<RaftGroup>> Commands(RaftGroup state) =>
        [SendCommand(state), .. ListRpcCommands(state), Answer(state), Crash(state)];

    protected override string? WhyNotCopy(RaftGroup group, int leader, int follower)
    {
        if (leader != S1)
        {
            return null;
        }

        if (!HasCommand(group, S1))
        {
            return "It has nothing to copy before the command.";
        }

        if (follower >= _copies)
        {
            var servers = ProseNumber.Count(_copies, "server");
            return $"With these settings, {servers} can store the command before S1 crashes.";
        }

        return null;
    }

    protected override string? WhyNotStand(RaftGroup group, int server) => group.IsUp(S1) ? "S1 leads term 2." : null;

    private static bool HasCommand(RaftGroup group, int server) =>
        group.Servers[server].Log.Entries.Any(entry => entry.Command.Kind == RaftCommandKind.Add);

    /// <summary>Returns the leader that succeeds S1, or null if there is none.</summary>
    private static int? NextLeader(RaftGroup group) => group.Servers.Index()
        .Where(item => item.Item is { Role: RaftRole.Leader, Term: LastTerm })
        .Select(item => (int?)item.Index)
        .FirstOrDefault();

    /// <summary>Sends the client's command to S1, or retries it at the next leader if S1 never responded.</summary>
    private GuardedCommand<RaftGroup> SendCommand(RaftGroup group)
    {
        var isFirstAttempt = group.Asked < 0;
        var target = isFirstAttempt ? S1 : NextLeader(group);
        var targetName = target is null ? "the next leader" : Name(target.Value);
        var name = $"C1 sends \"add 1\" to {targetName}";
        if (group.IsAnswered)
        {
            return Cannot(name, group, "It has its answer.", Client);
        }

        if (target is not { } server)
        {
            return Cannot(name, group, group.IsUp(S1) ? "It's waiting for S1." : "There's no leader.", Client);
        }

        if (group.Asked == server)
        {
            return Cannot(name, group, "It has already sent the command to this leader.", Client);
        }

        var command = Calls.Node.Options.Clients[0].Operations[0] with { Client = Client, Serial = 1 };
        var servers = Calls.Submit(group.Servers, server, command);
        var entry = servers[server].Log.LastIndex;
        return Can(name, group with { Servers = servers, Asked = server }, writer => writer.Exchange(
            Client, server, Sentence(name), $"{Name(server)} stores it as entry {entry}.", label: "add 1"));
    }

    private GuardedCommand<RaftGroup> Answer(RaftGroup group)
    {
        var leader = group.Asked < 0 ? S1 : group.Asked;
        var name = $"C1 gets a response from {Name(leader)}";
        if (group.IsAnswered)
        {
            return Cannot(name, group, "It has its answer.", Client);
        }

        if (!group.IsUp(leader))
        {
            return Cannot(name, group, $"{Name(leader)} is down.", Client);
        }

        if (group.Servers[leader].Register.Find(Client) is null)
        {
            return Cannot(name, group, $"{Name(leader)} has not committed the command.", Client);
        }

        if (leader == S1 && !_isAcknowledged)
        {
            return Cannot(name, group, "With these settings, S1 crashes before it answers.", Client);
        }

        return Can(name, group with { IsAnswered = true }, writer => writer.Exchange(
            leader, Client, $"{Name(leader)} answers that the command is done.", Sentence(name)));
    }

    private GuardedCommand<RaftGroup> Crash(RaftGroup group)
    {
        const string Name = "S1 crashes";
        if (!group.IsUp(S1))
        {
            return Cannot(Name, group, "It's down for the rest of this run.", S1, TraceEventKind.Crash);
        }

        var stored = Enumerable.Range(0, _copies).Count(server => group.Servers[server].Log.LastIndex >= CommandIndex);
        if (stored < _copies)
        {
            var servers = ProseNumber.Count(_copies, "server");
            return Cannot(
                Name, group, $"With these settings, {servers} must store the command first.", S1, TraceEventKind.Crash);
        }

        if (_isAcknowledged && !group.IsAnswered)
        {
            return Cannot(
                Name, group, "With these settings, the client gets its response first.", S1, TraceEventKind.Crash);
        }

        return Can(Name, group.With(S1, isUp: false), S1, TraceEventKind.Crash);
    }
}
