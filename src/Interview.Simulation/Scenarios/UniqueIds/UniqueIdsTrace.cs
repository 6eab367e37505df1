using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.UniqueIds;

/// <summary>Builds the trace of IDs arriving at the database.</summary>
internal static class UniqueIdsTrace
{
    private const int Database = 0;
    private const int FirstServer = 1;

    public static Trace Build(UniqueIdsModel model)
    {
        var trace = model.Scheme switch
        {
            UniqueIdsScenario.Clock or UniqueIdsScenario.ClockChecked => new ClockTrace(model).Run(),
            UniqueIdsScenario.SameNumber => SameNumber(model),
            UniqueIdsScenario.Random => TraceRandom(model),
            _ => TraceRoundRobin(model),
        };
        if (!model.Holds)
        {
            trace.Add(Database, TraceEventKind.Violation, model.Reason);
        }

        return trace.Build();
    }

    private static TraceBuilder SameNumber(UniqueIdsModel model)
    {
        var trace = new TraceBuilder(
            [new Lane("database", "database"), new Lane("server A", "server"), new Lane("server B", "server")])
        {
            AtMicroseconds = 0,
        };
        Save(
            trace, FirstServer, "Server A saves an order with the ID 0-1-0.", "The database stores it.", duplicates: 0);
        Save(
            trace, FirstServer + 1, "Server B saves an order with the ID 0-1-0.", "Another order already has this ID.",
            duplicates: 1);
        trace.AtMicroseconds = (UniqueIdsModel.RunMs - 1) * 1000;
        Save(
            trace, FirstServer + 1,
            $"Server B continues with the IDs of server A, up to {UniqueIdsModel.RunMs - 1}-1-{model.Rate - 1}.",
            "Other orders already have these IDs.",
            model.Duplicates);
        return trace;
    }

    private static TraceBuilder TraceRandom(UniqueIdsModel model)
    {
        var trace = new TraceBuilder([new Lane("database", "database"), new Lane("server", "server")]);
        Save(
            trace, FirstServer, $"The server saves an order with an ID of {model.Bits} random bits.",
            "The database stores it.", duplicates: 0);
        if (model.Ids > 1)
        {
            trace.Deliver(
                FirstServer, Database,
                $"It draws an ID for each of the others. In total, that's {UniqueIdsModel.Text(model.Ids)}.",
                "Any two of them can be the same.");
        }

        return trace;
    }

    /// <summary>Builds the trace of servers creating IDs round-robin.</summary>
    private static TraceBuilder TraceRoundRobin(UniqueIdsModel model)
    {
        var isBlocks = model.Scheme == UniqueIdsScenario.Blocks;
        var name = isBlocks ? "server" : "region";
        var trace = new TraceBuilder(
        [
            new Lane("database", "database"),
            .. Enumerable.Range(1, model.Servers).Select(value => new Lane($"{name} {value}", name)),
        ]);
        for (var index = 0; index < Math.Min(model.Servers, model.Ids); index++)
        {
            var who = isBlocks ? $"Server {index + 1}" : $"Region {index + 1}";
            var id = isBlocks ? (index * model.Block) + 1 : 1;
            if (isBlocks)
            {
                Grant(trace, FirstServer + index, who, id, model.Block);
            }

            var isTaken = index > 0 && !isBlocks;
            var sending = $"{who} saves an order with the ID {UniqueIdsModel.Text(id)}.";
            var receipt = isTaken ? "Another order already has this ID." : "The database stores it.";
            Save(trace, FirstServer + index, sending, receipt, duplicates: isTaken ? index : 0);
        }

        if (model.Ids > model.Servers)
        {
            TakeTurns(trace, model, isBlocks);
        }

        return trace;
    }

    private static void TakeTurns(TraceBuilder trace, UniqueIdsModel model, bool isBlocks)
    {
        var sending = $"They take turns until there are {UniqueIdsModel.Text(model.Ids)} orders.";
        var receipt = isBlocks
            ? $"{UniqueIdsModel.Text(model.OutOfOrder)} of them got a smaller ID than an earlier order."
            : $"For {UniqueIdsModel.Text(model.Duplicates)} of them, another order already has the ID.";
        Save(trace, FirstServer, sending, receipt, model.Duplicates);
    }

    private static void Grant(TraceBuilder trace, int lane, string who, int first, int block)
    {
        var from = UniqueIdsModel.Text(first);
        var to = UniqueIdsModel.Text(first + block - 1);
        trace.Deliver(
            Database, lane, $"The database hands out the next free block: {from} to {to}.",
            $"{who} can create IDs without asking.", new StateChange("block", $"{from}–{to}"));
    }

    private static void Save(TraceBuilder trace, int lane, string sending, string receipt, double duplicates) =>
        trace.Deliver(
            lane, Database, sending, receipt, new StateChange("created twice", UniqueIdsModel.Text(duplicates)));
}
