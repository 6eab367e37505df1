using Interview.Simulation.Clusters.Protocols.AbdRegister;
using Interview.Simulation.Clusters.Protocols.Registers;
using Interview.Simulation.Sandbox.Runs;

using Message = Interview.Simulation.Clusters.Protocols.Registers.RegisterMessage<
    Interview.Simulation.Clusters.Protocols.AbdRegister.AbdMessage>;

namespace Interview.Simulation.Sandbox.Systems;

/// <summary>The ABD register, with a writer that counts up and a reader. Both ask the servers in turn.</summary>
internal sealed class QuorumSandbox(SandboxPlan plan, SandboxRun run) : SandboxSystem<Message>(plan, run)
{
    /// <summary>The register stores a character, so numbers are offset past the value for "never written".</summary>
    private const int Zero = RegisterValue.Empty;
    private const int ClientTimeoutMs = 1300;
    private const int ServerTimeoutMs = 1000;
    private const int RequestTimer = 0;

    private readonly AbdNode _node = new(plan.Servers);
    private readonly AbdServer[] _servers = new AbdServer[plan.Servers];
    private SandboxClient[] _clients = [new(), new() { Target = plan.Servers / 2 }];

    /// <summary>The place of each value in the order of versions. A write that timed out can land late.</summary>
    private Dictionary<int, long> _versions = new() { [0] = 0 };
    private int _latest;
    private int _saved;

    public override IReadOnlyList<string> Names { get; } = CreateNames("S", plan.Servers, "the writer", "the reader");

    public override string Score => $"{FormatCount(_saved, "write")} saved";

    public override void CopyFrom(SandboxSystem source)
    {
        var other = (QuorumSandbox)source;
        other._servers.CopyTo(_servers, 0);
        _clients = Array.ConvertAll(other._clients, client => client.Clone());
        _versions = [with(other._versions)];
        _latest = other._latest;
        _saved = other._saved;
    }

    public override void Start(int self)
    {
        if (self < Servers)
        {
            _servers[self] = _node.Start(self, Effects).Server!;
            return;
        }

        Run.SetTimer(self, RequestTimer, shortestMs: 200, longestMs: 1200);
    }

    public override void FireTimer(int self, int timer)
    {
        if (self < Servers)
        {
            _servers[self] = _servers[self] with { Phase = null };
            Run.Narrate(
                $"{Names[self]} gives up on a request.", $"It needs {Format(Majority)} answers, its own included.");
            return;
        }

        var client = _clients[self - Servers];
        client.Serial++;
        client.IsWaiting = true;
        client.Floor = _latest;
        client.Target = (client.Target + 1) % Servers;
        var kind = self == Servers ? RegisterMessageKind.Put : RegisterMessageKind.Get;

        // The writer's request IDs are even, and the reader's are odd.
        var request = (client.Serial * 2) + self - Servers;
        Run.Send(self, client.Target, new Message(kind, request, (char)(Zero + client.Serial), default));
        Run.SetTimer(self, RequestTimer, ClientTimeoutMs, ClientTimeoutMs);
    }

    public override void Deliver(PendingEvent flight)
    {
        var self = flight.To;
        var message = (Message)flight.Message!;
        if (self >= Servers)
        {
            HandleReply(self, flight.From, message);
        }
        else if (message.Kind == RegisterMessageKind.Get && Plan.HasRule("r1"))
        {
            var answer = message with { Kind = RegisterMessageKind.GetOk, Value = _servers[self].Value };
            Run.Send(self, flight.From, answer);
        }
        else
        {
            Serve(self, flight);
        }
    }

    public override void Restart(int self) =>
        _servers[self] = _node.Restart(self, new(_servers[self], default), Effects).Server!;

    public override NodeAppearance GetAppearance(int self)
    {
        if (self >= Servers)
        {
            var client = _clients[self - Servers];
            return new("client", self == Servers ? GetWriterLabel(client) : GetReaderLabel(client));
        }

        var value = _servers[self].Value - Zero;
        var phase = _servers[self].Phase;
        return new(phase is null ? "replica" : "coordinator", $"has {Format(value)}", value)
        {
            Votes = phase switch
            {
                AbdQuery query => query.Responses.Count(item => item is not null),
                AbdRecord record => System.Numerics.BitOperations.PopCount(record.Acknowledged),
                null => 0,
            },
            Cells = [new(Format(value), value, Full: true)],
        };
    }

    public override MessageBadge GetBadge(PendingEvent flight)
    {
        var message = (Message)flight.Message!;
        var value = message.Value - Zero;
        var copy = message.Internal.Version.Value - Zero;
        return (message.Kind, message.Internal.Kind) switch
        {
            (RegisterMessageKind.Put, _) => new("write", Format(value), value),
            (RegisterMessageKind.Get, _) => new("read", "?"),
            (RegisterMessageKind.PutOk, _) => new("answer", "✓"),
            (RegisterMessageKind.GetOk, _) => new("answer", Format(value), value),
            (_, AbdMessageKind.Query) => new("version request"),
            (_, AbdMessageKind.QueryAnswer) => new("version", Hue: copy),
            (_, AbdMessageKind.Record) => new("copy", Format(copy), copy),
            _ => new("acknowledgment"),
        };
    }

    public override string GetTimerName(int self, int timer) => "request";

    public override string DescribeCrash(int self) => Quorum;

    public override string DescribeRestart(int self) => "Its copy may be stale. The next read or write repairs it.";

    private void Serve(int self, PendingEvent flight)
    {
        var before = _servers[self].Phase;
        var after = _node.On(self, new(_servers[self], default), CreateDelivery(flight), Effects).Server!;
        if (before is AbdQuery && after.Phase is AbdRecord record)
        {
            var (version, value) = Effects.Sent[0].Message.Internal.Version;

            // A cluster has fewer than eight servers, so this orders the versions by clock, and then by server.
            _versions.TryAdd(value - Zero, (version.Clock * 8L) + version.Server);
            var isWrite = record.Read is null;
            if (isWrite && Plan.HasRule("w1"))
            {
                Run.Send(self, record.Client, new Message(RegisterMessageKind.PutOk, record.Request, value, default));
                after = after with { Phase = null };
            }
            else if (!isWrite && Plan.HasRule("lazy"))
            {
                Run.Send(self, record.Client, new Message(RegisterMessageKind.GetOk, record.Request, value, default));
                after = _servers[self] with { Phase = null };
                Effects.Clear();
            }
        }

        _servers[self] = after;
        ApplyEffects(self);
        if (after.Phase is null)
        {
            Run.CancelTimer(self, RequestTimer);
        }
        else if (before is null)
        {
            Run.SetTimer(self, RequestTimer, ServerTimeoutMs, ServerTimeoutMs);
        }
    }

    private void HandleReply(int self, int from, Message answer)
    {
        var client = _clients[self - Servers];
        var answeredSerial = answer.Request / 2;
        if (!client.IsWaiting || answeredSerial != client.Serial)
        {
            return;
        }

        var isWriter = self == Servers;
        var value = isWriter ? client.Serial : answer.Value - Zero;
        client.IsWaiting = false;
        client.Result = value;
        var (shortestMs, longestMs) = isWriter ? (500, 1500) : (50, 500);
        Run.SetTimer(self, RequestTimer, shortestMs, longestMs);
        if (_versions[value] > _versions[_latest])
        {
            _latest = value;
        }

        if (isWriter)
        {
            _saved++;
            var why = Plan.HasRule("w1")
                ? $"{Names[from]} answered as soon as it had the write itself."
                : $"{Names[from]} asked a majority for the latest version, then stored the next one on a majority.";
            Run.Narrate($"Write {Format(value)} is saved.", why);
        }
        else if (_versions[value] < _versions[(int)client.Floor])
        {
            ReportStaleRead(value, client.Floor);
        }
    }

    private void ReportStaleRead(int value, long floor)
    {
        var why = Plan.HasRule("lazy")
            ? "An earlier read saw a write that only a minority had, and didn't copy it to a majority."
            : $"The servers that answered missed the write: R + W isn't more than {Format(Servers)}.";
        if (value > floor)
        {
            why = $"Write {Format(floor)} was slow, and landed last. {why}";
        }

        var happens = $"The reader gets {Format(value)}, but {Format(floor)} had replaced it.";
        Run.ReportViolation("Reads are fresh", happens, why);
    }
}
