using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ReadYourWrites;

/// <summary>Builds the trace of the write, its replication, and the reads around each change.</summary>
internal sealed class ReadYourWritesTrace
{
    private const int Client = 0;
    private const int Leader = 1;
    private const int FirstReplica = 2;
    private const long MicrosecondsPerSecond = 1_000_000;

    private readonly ReadYourWritesModel _model;
    private readonly Xoshiro256 _random;
    private readonly int[] _replicationMessages;
    private readonly TraceBuilder _trace;
    private bool _isReplicated;

    private ReadYourWritesTrace(ReadYourWritesModel model, ulong seed)
    {
        _model = model;
        _random = new Xoshiro256(seed);
        _replicationMessages = new int[model.Replicas];
        _trace = new TraceBuilder(ListLanes(model));
    }

    public static ImmutableArray<Lane> ListLanes(ReadYourWritesModel model) =>
    [
        new(ReadYourWritesModel.Client, "client"),
        new("leader", "leader"),
        .. Enumerable.Range(1, model.Replicas).Select(number => new Lane($"R{number}", "replica")),
    ];

    public static Trace Build(ReadYourWritesModel model, ulong seed)
    {
        var run = new ReadYourWritesTrace(model, seed);
        run.Write();
        foreach (var second in run.GetShownSeconds())
        {
            run.Replicate(second);
            run.Read(second);
        }

        return run._trace.Build();
    }

    private static string GetName(int lane) => $"R{lane - FirstReplica + 1}";

    /// <summary>
    /// Returns the seconds around each change: the start, the switch to replicas, replication, and the end.
    /// </summary>
    private IEnumerable<int> GetShownSeconds()
    {
        int[] changes = [0, _model.ReplicaFrom ?? 0, _model.Lag, ReadYourWritesModel.Reads];
        return changes.SelectMany(change => new[] { change - 1, change })
            .Where(second => second is >= 0 and < ReadYourWritesModel.Reads)
            .Distinct()
            .Order();
    }

    private void Write()
    {
        _trace.AtMicroseconds = 0;
        var asked = _trace.Add(Client, TraceEventKind.Send, "The client sends its new profile to the leader.");
        _trace.Receive(Leader, asked, "The leader stores it as write 1.", new StateChange("position", "1"));
        if (_model.IsSemiSync)
        {
            var logged = _trace.Add(Leader, TraceEventKind.Send, "The leader sends its log to R1, and waits.");
            _trace.Receive(FirstReplica, logged, "R1 stores the log, but hasn't applied write 1 yet.");
            var confirmed = _trace.Add(FirstReplica, TraceEventKind.Send, "R1 confirms that it has the log.");
            _trace.Receive(Leader, confirmed, "The leader stops waiting.");
        }

        var answered = _trace.Add(Leader, TraceEventKind.Send, "The leader acknowledges write 1.");
        _trace.Receive(
            Client,
            answered,
            _model.HasToken ? "The client keeps position 1 as its token." : "The client gets the acknowledgment.");
        for (var i = 0; i < _model.Replicas; i++)
        {
            _replicationMessages[i] = _trace.Add(Leader, TraceEventKind.Send, $"The leader sends write 1 to R{i + 1}.");
        }
    }

    private void Replicate(int second)
    {
        if (second < _model.Lag || _isReplicated)
        {
            return;
        }

        _trace.AtMicroseconds = _model.Lag * MicrosecondsPerSecond;
        for (var i = 0; i < _model.Replicas; i++)
        {
            _trace.Receive(
                FirstReplica + i, _replicationMessages[i], $"R{i + 1} has write 1.", new StateChange("position", "1"));
        }

        _isReplicated = true;
    }

    private void Read(int second)
    {
        _trace.AtMicroseconds = second * MicrosecondsPerSecond;
        var replica = PickReplica();
        var isPassedOn = _model.HasToken && _model.IsByLeader(second);
        var server = _model.IsByLeader(second) ? Leader : replica;
        var serverName = server == Leader ? "the leader" : GetName(server);
        var askedName = isPassedOn ? GetName(replica) : serverName;
        var request = _model.HasToken
            ? $"Second {second}: the client asks {askedName} for position 1 or later."
            : $"Second {second}: the client asks {askedName}.";
        var asked = _trace.Add(Client, TraceEventKind.Send, request);
        if (isPassedOn)
        {
            _trace.Receive(replica, asked, $"{GetName(replica)} is at position 0, behind the token.");
            asked = _trace.Add(replica, TraceEventKind.Send, $"{GetName(replica)} forwards the read to the leader.");
        }

        var isStale = _model.StaleReads.Contains(second);
        _trace.Receive(server, asked, $"{Capitalize(serverName)} looks up the profile.");
        var profile = isStale ? "the old profile" : "the new profile";
        var answered = _trace.Add(server, TraceEventKind.Send, $"{Capitalize(serverName)} answers with {profile}.");
        _trace.Receive(Client, answered, $"The client sees {profile}.");
        _trace.SetData(new ProfileSeen(isStale));
        if (isStale)
        {
            var delay = second == 0 ? "right" : $"{second} s";
            _trace.Add(
                Client,
                TraceEventKind.Violation,
                $"The client's own write is missing {delay} after it was acknowledged.");
        }
    }

    private int PickReplica()
    {
        if (_model.IsSticky)
        {
            return FirstReplica;
        }

        return FirstReplica + _random.Below(_model.Replicas);
    }

    private static string Capitalize(string name) => char.ToUpperInvariant(name[0]) + name[1..];
}
