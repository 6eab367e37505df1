using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.CrossShard;

/// <summary>Builds the trace of a transfer in which a shard crashes at the worst moment.</summary>
internal static class CrossShardTrace
{
    private const int Client = 0;
    private const int First = 1;
    private const int Second = 2;

    public static Trace Build(bool crosses, bool twoPhase)
    {
        if (!crosses)
        {
            return Local();
        }

        var trace = new TraceBuilder(
            [new Lane("coordinator", "coordinator"), new Lane("S1", "shard"), new Lane("S2", "shard")]);
        if (twoPhase)
        {
            AddTwoPhaseAbort(trace);
        }
        else
        {
            AddPartialCommit(trace);
        }

        return trace.Build();
    }

    private static Trace Local()
    {
        var trace = new TraceBuilder([new Lane("client", "client"), new Lane("S1", "shard")]);
        var asked = trace.Add(
            Client, TraceEventKind.Send, "The client asks S1 to move 10 from account A to account B.");
        trace.Receive(First, asked, "S1 has both accounts.");
        trace.Add(
            First, TraceEventKind.Local, "S1 commits both changes with one log record.", new StateChange("A", "90"),
            new StateChange("B", "110"));
        var done = trace.Add(First, TraceEventKind.Send, "S1 answers that the transfer is done.");
        trace.Receive(Client, done, "The client knows that the transfer is done.");
        return trace.Build();
    }

    private static void AddPartialCommit(TraceBuilder trace)
    {
        var debit = trace.Add(Client, TraceEventKind.Send, "The coordinator asks S1 to take 10 from account A.");
        trace.Receive(First, debit, "S1 takes 10 from account A and commits.", new StateChange("A", "90"));
        var done = trace.Add(First, TraceEventKind.Send, "S1 answers that it has committed.");
        trace.Receive(Client, done, "The coordinator knows that S1 has committed.");
        trace.Add(Second, TraceEventKind.Crash, "S2 crashes.");
        var credit = trace.Add(Client, TraceEventKind.Send, "The coordinator asks S2 to add 10 to account B.");
        trace.Drop(Second, credit, "S2 is down, and the request is lost.");
        trace.Add(Client, TraceEventKind.Crash, "The coordinator crashes, and no shard knows about the second half.");
        trace.Add(Second, TraceEventKind.Restart, "S2 is back with account B unchanged.", new StateChange("B", "100"));
        trace.Add(
            First, TraceEventKind.Violation, "The transaction has taken effect on S1 and not on S2: $10 is missing.");
    }

    private static void AddTwoPhaseAbort(TraceBuilder trace)
    {
        var first = trace.Add(Client, TraceEventKind.Send, "The coordinator asks S1 to prepare: 10 from account A.");
        trace.Receive(First, first, "S1 locks account A and logs that it is prepared.");
        var yes = trace.Add(First, TraceEventKind.Send, "S1 votes yes.");
        trace.Receive(Client, yes, "The coordinator has one of two votes.");
        trace.Add(Second, TraceEventKind.Crash, "S2 crashes.");
        var second = trace.Add(Client, TraceEventKind.Send, "The coordinator asks S2 to prepare: 10 to account B.");
        trace.Drop(Second, second, "S2 is down, and the request is lost.");
        trace.Add(Client, TraceEventKind.Timer, "The coordinator stops waiting for S2 and decides to abort.");
        var abort = trace.Add(Client, TraceEventKind.Send, "The coordinator tells S1 to abort.");
        trace.Receive(First, abort, "S1 unlocks account A, which is unchanged.", new StateChange("A", "100"));
        trace.Add(Second, TraceEventKind.Restart, "S2 is back with account B unchanged.", new StateChange("B", "100"));
        trace.Add(Client, TraceEventKind.Local, "The transaction has taken effect on neither shard.");
    }
}
