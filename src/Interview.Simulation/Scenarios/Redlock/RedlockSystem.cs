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
        Sequence.Repeat(model.Servers + 1, 0), [AllLive, 0], [0, 0], HasAsked: false, Crashed: 0, IsBack: false,
        HasJumped: false);

    public override ImmutableArray<Promise<RedlockState>> Promises =>
    [
        new(
            "one-holder",
            state => !Holds(state, 1) || !Holds(state, 2),
            _ => "Both clients hold the lock, each with a majority and time left."),
    ];

    private int AllLive => (1 << (model.Live + 1)) - 2;

    public override void Begin(TraceWriter writer)
    {
        for (var server = model.Live + 1; server <= model.Servers; server++)
        {
            writer.AddEvent(server, TraceEventKind.Crash, $"S{server} is down.");
        }

        Ask(writer, 1);
    }

    public override IEnumerable<StateChange> Shown(RedlockState state, int lane)
    {
        if (lane > 0 && lane <= model.Servers)
        {
            return [new("key", state.Keys[lane] == 0 ? "none" : $"C{state.Keys[lane]}")];
        }

        var client = lane == 0 ? 1 : 2;
        var count = $"{state.Grants[client - 1]} of {_majority}";
        return [new("lock", Holds(state, client) ? "held" : client == 1 && HasFailed(state) ? "given up" : count)];
    }

    public override IEnumerable<GuardedCommand<RedlockState>> Commands(RedlockState state)
    {
        if (Holds(state, 2))
        {
            return [];
        }

        return
        [
            .. Requests(state, 1),
            .. state.HasAsked ? Requests(state, 2) : [Second(state)],
            .. Enumerable.Range(1, model.Live).Select(server => Fault(state, server)),
            .. Enumerable.Range(1, model.JumpMs > 0 && !state.HasJumped ? model.Live : 0)
                .Where(server => state.Keys[server] == 1 && !IsDown(state, server))
                .Select(server => Jump(state, server)),
        ];
    }

    private static bool IsDown(RedlockState state, int server) => state.Crashed == server && !state.IsBack;

    private int LaneOf(int client) => client == 1 ? 0 : model.Servers + 1;

    private bool IsOver(RedlockState state) =>
        state.Pending[0] == 0 || (!model.ReachesAll && state.Grants[0] >= _majority);

    private bool Holds(RedlockState state, int client) =>
        state.Grants[client - 1] >= _majority && (client == 2 || (_isInTime && IsOver(state)));

    private bool HasFailed(RedlockState state) => IsOver(state) && !Holds(state, 1);

    private void Ask(TraceWriter writer, int client)
    {
        for (var server = 1; server <= model.Live; server++)
        {
            writer.Send(LaneOf(client), $"{client} {server}", $"Client {client} asks S{server} for the lock.");
        }
    }

    /// <summary>Starts client 2's attempt. If client 1 failed, it releases its keys first.</summary>
    private GuardedCommand<RedlockState> Second(RedlockState state)
    {
        const string Name = "client 2 asks for the lock";
        var keys = HasFailed(state) ? Sequence.Repeat(model.Servers + 1, 0) : state.Keys;
        var next = state with { HasAsked = true, Keys = keys, Pending = state.Pending.With(1, AllLive) };
        if (!IsOver(state))
        {
            return Cannot(Name, state, "Client 1 is still collecting its answers.");
        }

        return Can(Name, next, t =>
        {
            foreach (var server in Enumerable.Range(1, model.Live).Where(value => keys[value] != state.Keys[value]))
            {
                t.Exchange(0, server, $"Client 1 has no lock, and releases S{server}.", $"S{server} drops the key.");
            }

            t.AddEvent(LaneOf(2), "Client 2 wants the lock.");
            Ask(t, 2);
        });
    }

    private IEnumerable<GuardedCommand<RedlockState>> Requests(RedlockState state, int client)
    {
        var pending = state.Pending[client - 1];
        foreach (var server in Enumerable.Range(1, model.Live).Where(server => (pending & (1 << server)) != 0))
        {
            var gone = state with { Pending = state.Pending.With(client - 1, pending & ~(1 << server)) };
            var name = $"S{server} answers client {client}";
            var lost = $"the request of client {client} to S{server} is lost";
            yield return IsDown(state, server)
                ? Cannot(name, state, $"S{server} is down.")
                : Answer(name, gone, (client, server), isLate: client == 1 && HasFailed(state));
            yield return client == 1 && model.ReachesAll
                ? Cannot(lost, state, "With these settings, client 1 reaches every server that's up.")
                : Needless(Can(lost, gone, writer =>
                {
                    writer.Drop(server, $"{client} {server}", Sentence(lost));
                    writer.AddEvent(LaneOf(client), $"Client {client} gets no answer from S{server}.");
                }));
        }
    }

    private GuardedCommand<RedlockState> Answer(
        string name, RedlockState state, (int Client, int Server) request, bool isLate)
    {
        var (client, server) = request;
        var refusal = isLate ? "client 1 has withdrawn its request"
            : state.Crashed == server && model.Restart == "delayed" ? "it stays out after its restart"
            : state.Keys[server] != 0 ? $"it has the key of client {state.Keys[server]}"
            : null;
        var next = refusal is not null ? state : state with
        {
            Keys = state.Keys.With(server, client),
            Grants = state.Grants.With(client - 1, state.Grants[client - 1] + 1),
        };
        return Can(name, next, writer =>
        {
            writer.Receive(server, $"{client} {server}", refusal is null
                ? $"S{server} grants the lock to client {client}."
                : $"S{server} refuses client {client}: {refusal}.");
            var has = $"Client {client} has {next.Grants[client - 1]} of {model.Servers} servers";
            writer.Exchange(server, LaneOf(client), $"S{server} answers {(refusal is null ? "yes" : "no")}.",
                Holds(next, client) ? $"{has}, and holds the lock."
                : client == 1 && HasFailed(next) && !_isInTime ? $"{has}, but the lock {model.Expired}."
                : $"{has}; a majority is {_majority}.");
        });
    }

    private GuardedCommand<RedlockState> Fault(RedlockState state, int server)
    {
        if (IsDown(state, server))
        {
            var forgets = model.Restart != "with-fsync";
            var next = state with { IsBack = true, Keys = forgets ? state.Keys.With(server, 0) : state.Keys };
            var how = model.Restart == "delayed" ? "and stays out until every key that it had has expired"
                : forgets ? "without the keys that it had in memory"
                : "with the keys that it had written to disk";
            return Can(
                $"S{server} restarts",
                next,
                writer => writer.AddEvent(server, TraceEventKind.Restart, $"S{server} restarts {how}."));
        }

        var name = $"S{server} crashes";
        if (model.Restart == "none")
        {
            return Cannot(name, state, "With these settings, no server restarts.");
        }

        if (state.Crashed != 0)
        {
            return Cannot(name, state, "This run has had one crash, and that's its limit.");
        }

        return Can(name, state with { Crashed = server }, server, TraceEventKind.Crash);
    }

    private GuardedCommand<RedlockState> Jump(RedlockState state, int server)
    {
        var expires = model.ElapsedMs + model.JumpMs >= model.TtlMs;
        var next = state with { HasJumped = true, Keys = expires ? state.Keys.With(server, 0) : state.Keys };
        return Can($"the clock of S{server} jumps ahead", next, writer => writer.AddEvent(
            server,
            TraceEventKind.Timer,
            $"The clock of S{server} jumps {ProseNumber.Of(model.JumpMs)} ms ahead, "
            + (expires ? "and the key expires early." : "which isn't enough for the key to expire.")));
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
