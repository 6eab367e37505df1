using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.MultiLeader;

/// <summary>Builds the trace of two writes that occur within one replication delay of each other.</summary>
internal sealed class MultiLeaderTrace
{
    private const int ClientWest = 0;
    private const int West = 1;
    private const int East = 2;
    private const int ClientEast = 3;

    private readonly TraceBuilder _trace = new(
    [
        new Lane("C1", "client in the west"), new Lane("west", "region"), new Lane("east", "region"),
        new Lane("C2", "client in the east"),
    ]);

    private readonly long _delayMicroseconds;
    private readonly long _gapMicroseconds;

    private MultiLeaderTrace(int delayMs, Xoshiro256 random)
    {
        _delayMicroseconds = 1000L * delayMs;

        // The second write comes after the first, but before the first reaches the other region.
        _gapMicroseconds = 1 + random.Below((int)_delayMicroseconds - 1);
    }

    public static Trace Build(string policy, int delayMs, Xoshiro256 random)
    {
        var run = new MultiLeaderTrace(delayMs, random);
        if (policy == ConflictPolicies.HomeRegion)
        {
            run.WriteViaHomeRegion();
        }
        else
        {
            run.WriteConcurrently(policy);
        }

        return run._trace.Build();
    }

    private void WriteConcurrently(string policy)
    {
        SetTime(0);
        Write(ClientWest, West, "eggs");
        var toEast = _trace.Add(West, TraceEventKind.Send, "The west sends eggs to the east.");
        _trace.SetData(MultiLeaderEvent.CopyOfEggs);
        SetTime(_gapMicroseconds);
        Write(ClientEast, East, "milk");
        var toWest = _trace.Add(East, TraceEventKind.Send, "The east sends milk to the west.");
        _trace.SetData(MultiLeaderEvent.CopyOfMilk);
        SetTime(_delayMicroseconds);
        Receive(East, toEast, own: "milk", ConflictPolicies.Resolve(policy, incoming: "eggs", latest: "milk"));
        SetTime(_gapMicroseconds + _delayMicroseconds);
        Receive(West, toWest, own: "eggs", ConflictPolicies.Resolve(policy, incoming: "milk", latest: "milk"));
        var (kind, ending) = policy switch
        {
            ConflictPolicies.Merge => (TraceEventKind.Local, "Both regions have the same value, and no write is lost."),
            ConflictPolicies.LastArrival =>
                (TraceEventKind.Violation, "Each region has lost its own write, and nothing is left to send."),
            _ => (TraceEventKind.Violation, "The write of eggs was acknowledged and is gone; no client has been told."),
        };
        _trace.Add(West, kind, ending);
    }

    private void Receive(int region, int message, string own, string result)
    {
        var name = region == West ? "west" : "east";
        if (result == own)
        {
            _trace.Receive(region, message, $"The {name} discards it: {own} has the later timestamp.");
            _trace.SetData(MultiLeaderEvent.Discarded);
        }
        else if (result.Contains(own, StringComparison.Ordinal))
        {
            _trace.Receive(region, message, $"The {name} keeps both values.", Value(result));
        }
        else
        {
            _trace.Receive(region, message, $"The {name} replaces {own} with {result}.", Value(result));
        }
    }

    private void WriteViaHomeRegion()
    {
        SetTime(0);
        Write(ClientWest, West, "eggs");
        SetTime(_gapMicroseconds);
        var asked = _trace.Add(ClientEast, TraceEventKind.Send, "C2 asks the east to write milk.");
        _trace.Receive(East, asked, "The east isn't the key's home region.");
        var forwarded = _trace.Add(East, TraceEventKind.Send, "The east forwards the write of milk to the west.");
        _trace.SetData(MultiLeaderEvent.CopyOfMilk);
        SetTime(_gapMicroseconds + _delayMicroseconds);
        _trace.Receive(West, forwarded, "The west orders milk after eggs.", Value("milk"));
        var done = _trace.Add(West, TraceEventKind.Send, "The west answers that milk follows eggs.");
        _trace.SetData(MultiLeaderEvent.Order);
        SetTime(_gapMicroseconds + (2 * _delayMicroseconds));
        _trace.Receive(East, done, "The east learns the order of both writes.", Value("milk"));
        var ack = _trace.Add(East, TraceEventKind.Send, "The east acknowledges milk to C2.");
        _trace.Receive(ClientEast, ack, "C2 knows that its write came after the write of eggs.");
    }

    private void Write(int client, int region, string value)
    {
        var clientName = client == ClientWest ? "C1" : "C2";
        var regionName = region == West ? "west" : "east";
        var asked = _trace.Add(client, TraceEventKind.Send, $"{clientName} asks the {regionName} to write {value}.");
        _trace.Receive(region, asked, $"The {regionName} stores {value}.", Value(value));
        var done = _trace.Add(region, TraceEventKind.Send, $"The {regionName} acknowledges {value}.");
        _trace.Receive(client, done, $"{clientName} gets the acknowledgment for its write of {value}.");
    }

    private void SetTime(long microseconds) => _trace.AtMicroseconds = microseconds;

    private static StateChange Value(string text) => new("value", text);
}
