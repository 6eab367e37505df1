using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Redlock;

/// <summary>The <c>redlock</c> state machine: client 2 requests the lock while client 1's is valid.</summary>
/// <remarks>The configured restart and clock jump can each happen once, on any server, at any time.</remarks>
internal sealed class RedlockSystem(RedlockModel model) : GuardedSystem<RedlockState>(
[
    new("C1", "client"),
    .. Enumerable.Range(1, model.Servers).Select(server => new Lane($"S{server}", "lock server")),
    new("C2", "client"),
])
{
    private readonly int _majority = model.Majority;
    private readonly bool _isInTime = model.Validity > 0;

    public override RedlockState Initial => new(
        Keys: Sequence.Repeat(model.Servers + 1, 0), Pending: [AllLive, 0], Grants: [0, 0], HasAsked: false, Crashed: 0,
        IsBack: false, HasJumped: false);

    public override ImmutableArray<StateInvariant<RedlockState>> Promises =>
    [
        new(
            "one-holder",
            state => !Holds(state, client: 1) || !Holds(state, client: 2),
            _ => "Both clients hold the lock, each with a majority and time left."),
    ];

    /// <summary>The live servers as a bitmask. Servers are numbered from 1, so bit 0 is clear.</summary>
    private int AllLive => (1 << (model.Live + 1)) - 2;

    public override void Begin(TraceWriter writer)
    {
        for (var server = model.Live + 1; server <= model.Servers; server++)
        {
            writer.AddEvent(server, TraceEventKind.Crash, $"S{server} is down.");
        }

        Ask(writer, client: 1);
    }

    public override IEnumerable<StateChange> Shown(RedlockState state, int lane)
    {
        if (lane > 0 && lane <= model.Servers)
        {
            return [new("key", state.Keys[lane] == 0 ? "none" : $"C{state.Keys[lane]}")];
        }

        var client = lane == 0 ? 1 : 2;
        return [new("lock", DescribeLock(state, client))];
    }

    public override IEnumerable<GuardedCommand<RedlockState>> Commands(RedlockState state)
    {
        if (Holds(state, client: 2))
        {
            return [];
        }

        List<GuardedCommand<RedlockState>> commands = [.. Requests(state, client: 1)];
        if (state.HasAsked)
        {
            commands.AddRange(Requests(state, client: 2));
        }
        else
        {
            commands.Add(StartSecondAttempt(state));
        }

        var liveServers = Enumerable.Range(1, model.Live);
        commands.AddRange(liveServers.Select(server => Fault(state, server)));
        if (model.JumpMs > 0 && !state.HasJumped)
        {
            var serversWithFirstKey = liveServers.Where(server => state.Keys[server] == 1 && !IsDown(state, server));
            commands.AddRange(serversWithFirstKey.Select(server => Jump(state, server)));
        }

        return commands;
    }

    private static bool IsDown(RedlockState state, int server) => state.Crashed == server && !state.IsBack;

    private int GetLane(int client) => client == 1 ? 0 : model.Servers + 1;

    /// <summary>
    /// Determines whether client 1 has no request in flight, or has a majority and doesn't have to reach every server.
    /// </summary>
    private bool IsFirstAttemptOver(RedlockState state) =>
        state.Pending[0] == 0 || (!model.ReachesAll && state.Grants[0] >= _majority);

    private bool Holds(RedlockState state, int client)
    {
        var hasMajority = state.Grants[client - 1] >= _majority;
        if (client == 2)
        {
            return hasMajority;
        }

        return hasMajority && _isInTime && IsFirstAttemptOver(state);
    }

    private bool HasFirstFailed(RedlockState state) => IsFirstAttemptOver(state) && !Holds(state, client: 1);

    private string DescribeLock(RedlockState state, int client)
    {
        if (Holds(state, client))
        {
            return "held";
        }

        if (client == 1 && HasFirstFailed(state))
        {
            return "given up";
        }

        return $"{state.Grants[client - 1]} of {_majority}";
    }

    private void Ask(TraceWriter writer, int client)
    {
        for (var server = 1; server <= model.Live; server++)
        {
            var sentence = new BroadcastSentence($"Client {client} asks", " for the lock.");
            writer.Send(GetLane(client), server, $"{client} {server}", sentence);
            writer.SetMessageLabel("lock");
        }
    }

    /// <summary>Starts client 2's attempt. If client 1 failed, it releases its keys first.</summary>
    private GuardedCommand<RedlockState> StartSecondAttempt(RedlockState state)
    {
        const string Name = "client 2 asks for the lock";
        var keys = HasFirstFailed(state) ? Sequence.Repeat(model.Servers + 1, 0) : state.Keys;
        var next = state with { HasAsked = true, Keys = keys, Pending = state.Pending.With(1, AllLive) };
        if (!IsFirstAttemptOver(state))
        {
            return Cannot(Name, state, "Client 1 is still collecting its answers.", GetLane(2));
        }

        return Can(Name, next, writer =>
        {
            var released = Enumerable.Range(1, model.Live).Where(server => keys[server] != state.Keys[server]);
            foreach (var server in released)
            {
                writer.Exchange(
                    GetLane(1), server, $"Client 1 has no lock, and releases S{server}.", $"S{server} drops the key.");
            }

            writer.AddEvent(GetLane(2), "Client 2 wants the lock.");
            Ask(writer, client: 2);
        });
    }

    private IEnumerable<GuardedCommand<RedlockState>> Requests(RedlockState state, int client)
    {
        var pending = state.Pending[client - 1];
        foreach (var server in Enumerable.Range(1, model.Live).Where(server => (pending & (1 << server)) != 0))
        {
            var withoutRequest = state with { Pending = state.Pending.With(client - 1, pending & ~(1 << server)) };
            var name = $"S{server} answers client {client}";
            if (IsDown(state, server))
            {
                yield return Cannot(name, state, $"S{server} is down.", server);
            }
            else
            {
                var isLate = client == 1 && HasFirstFailed(state);
                yield return Answer(name, withoutRequest, (client, server), isLate);
            }

            var lost = $"the request from client {client} to S{server} is lost";
            if (client == 1 && model.ReachesAll)
            {
                yield return Cannot(
                    lost,
                    state,
                    "With these settings, client 1 reaches every server that's up.",
                    GetLane(client),
                    TraceEventKind.Drop);
            }
            else
            {
                yield return Needless(Can(lost, withoutRequest, writer =>
                {
                    writer.Drop(server, $"{client} {server}", Sentence(lost));
                    writer.AddEvent(GetLane(client), $"Client {client} gets no answer from S{server}.");
                }));
            }
        }
    }

    private GuardedCommand<RedlockState> Answer(
        string name, RedlockState state, (int Client, int Server) request, bool isLate)
    {
        var (client, server) = request;
        var refusal = isLate ? "client 1 has withdrawn its request" : WhyNotGrant(state, server);
        if (refusal is not null)
        {
            return Can(name, state, writer =>
            {
                writer.Receive(server, $"{client} {server}", $"S{server} refuses client {client}: {refusal}.");
                writer.Exchange(
                    server, GetLane(client), $"S{server} answers no.", DescribeGrants(state, client), label: "no");
            });
        }

        var granted = state with
        {
            Keys = state.Keys.With(server, client),
            Grants = state.Grants.With(client - 1, state.Grants[client - 1] + 1),
        };
        return Can(name, granted, writer =>
        {
            writer.Receive(server, $"{client} {server}", $"S{server} grants the lock to client {client}.");
            writer.Exchange(
                server, GetLane(client), $"S{server} answers yes.", DescribeGrants(granted, client), label: "yes");
        });
    }

    private string? WhyNotGrant(RedlockState state, int server)
    {
        if (state.Crashed == server && model.Restart == "delayed")
        {
            return "it stays offline after its restart";
        }

        if (state.Keys[server] != 0)
        {
            return $"it has the key for client {state.Keys[server]}";
        }

        return null;
    }

    private string DescribeGrants(RedlockState state, int client)
    {
        var tally = $"Client {client} has {state.Grants[client - 1]} of {model.Servers} servers";
        if (Holds(state, client))
        {
            return $"{tally}, and holds the lock.";
        }

        if (client == 1 && HasFirstFailed(state) && !_isInTime)
        {
            return $"{tally}, but the lock {model.Expired}.";
        }

        return $"{tally}; a majority is {_majority}.";
    }

    private GuardedCommand<RedlockState> Fault(RedlockState state, int server)
    {
        if (IsDown(state, server))
        {
            var forgets = model.Restart != "with-fsync";
            var keys = forgets ? state.Keys.With(server, 0) : state.Keys;
            var how = model.Restart switch
            {
                "delayed" => "and stays offline until every key that it had has expired",
                "with-fsync" => "with the keys that it had written to disk",
                _ => "without the keys that it had in memory",
            };
            return Can(
                $"S{server} restarts",
                state with { IsBack = true, Keys = keys },
                writer => writer.AddEvent(server, TraceEventKind.Restart, $"S{server} restarts {how}."));
        }

        var name = $"S{server} crashes";
        if (model.Restart == "none")
        {
            return Cannot(name, state, "With these settings, no server restarts.", server, TraceEventKind.Crash);
        }

        if (state.Crashed != 0)
        {
            return Cannot(
                name, state, "This run has had one crash, and that's its limit.", server, TraceEventKind.Crash);
        }

        return Can(name, state with { Crashed = server }, server, TraceEventKind.Crash);
    }

    private GuardedCommand<RedlockState> Jump(RedlockState state, int server)
    {
        var expires = model.ElapsedMs + model.JumpMs >= model.TtlMs;
        var keys = expires ? state.Keys.With(server, 0) : state.Keys;
        var outcome = expires ? "and the key expires early" : "which isn't enough for the key to expire";
        var next = state with { HasJumped = true, Keys = keys };
        return Can($"the clock on S{server} jumps ahead", next, writer => writer.AddEvent(
            server,
            TraceEventKind.Timer,
            $"The clock on S{server} jumps {ProseNumber.Of(model.JumpMs)} ms ahead, {outcome}."));
    }
}

/// <summary>Who has which key, and what the clients are waiting for.</summary>
/// <param name="Keys">By lane: the client whose key a server has, or 0.</param>
/// <param name="Pending">For each client, a bit for each server that its request is in flight to.</param>
/// <param name="Grants">For each client, how many servers have said yes.</param>
/// <param name="HasAsked">Whether client 2 has begun.</param>
/// <param name="Crashed">The server that has crashed, or 0.</param>
/// <param name="IsBack">Whether it has restarted.</param>
/// <param name="HasJumped">Whether a clock has jumped.</param>
internal sealed record RedlockState(
    Sequence<int> Keys,
    Sequence<int> Pending,
    Sequence<int> Grants,
    bool HasAsked,
    int Crashed,
    bool IsBack,
    bool HasJumped) : IDigested
{
    public void AddTo(Fingerprint digest) => digest
        .AddAll(Keys).AddAll(Pending).AddAll(Grants).Add(HasAsked ? 1 : 0).Add(Crashed).Add(IsBack ? 1 : 0)
        .Add(HasJumped ? 1 : 0);
}
