using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.HotKey;

/// <summary>Builds the trace of a few random requests being routed to shards.</summary>
internal static class HotKeyTrace
{
    private const int Requests = 14;
    private const int Clients = 0;
    private const int Front = 1;
    private const int Hot = 2;
    private const int Other = 3;

    public static Trace Build(HotKeyModel model, ulong seed)
    {
        var random = new Xoshiro256(seed).Split();
        var trace = new TraceBuilder(
        [
            new Lane("clients", "clients"), new Lane("front", FrontRole(model)),
            new Lane("hot", "busiest shard"), new Lane("others", OthersRole(model.Shards - 1)),
        ]);
        for (var request = 1; request <= Requests; request++)
        {
            Ask(trace, model, random);
            trace.Name($"serves request {request}");
        }

        trace.Add(
            Hot, model.Holds ? TraceEventKind.Local : TraceEventKind.Violation, HotKeyScenario.Explain(model));
        return trace.Build();
    }

    private static string FrontRole(HotKeyModel model) => model.Remedy switch
    {
        "local-cache" => "router with a cache",
        "coalescing" => "router that joins equal requests",
        _ => "router",
    };

    private static string OthersRole(int others) => others switch
    {
        0 => "no other shard",
        1 => "the other shard",
        _ => $"the other {ProseNumber.Of(others)} shards",
    };

    private static void Ask(TraceBuilder trace, HotKeyModel model, Xoshiro256 random)
    {
        if (model.Loads.IsScattered(random))
        {
            trace.Add(Clients, TraceEventKind.Invoke, "A client sends a request without the shard key.");
            var sent = trace.Add(Front, TraceEventKind.Send, "The router sends it to every shard.");
            trace.Receive(Hot, sent, $"Shard {model.Loads.Hottest + 1} serves it, and so does any other shard.");
            return;
        }

        var rank = model.Law.Draw(random);
        var isHot = rank <= model.HotKeys;
        var key = $"key-{rank}";
        trace.Add(Clients, TraceEventKind.Invoke, $"A client asks for {key}.");
        if (isHot && random.NextDouble() < model.Absorbed)
        {
            var how = model.Remedy == "local-cache"
                ? "from the cache"
                : "with the answer to an identical request in flight";
            trace.Add(Front, TraceEventKind.Local, $"The router answers {key} {how}.");
            return;
        }

        if (!isHot)
        {
            Route(trace, model, key, model.Loads.GetShard(rank));
            return;
        }

        var part = random.Below(model.Parts);
        var subKey = model.Remedy == "salt" ? $"{key}#{part}" : key;
        Route(trace, model, subKey, model.Loads.ShardOfPart(rank, part));
    }

    private static void Route(TraceBuilder trace, HotKeyModel model, string key, int shard)
    {
        var sent = trace.Add(Front, TraceEventKind.Send, $"The router sends {key} to shard {shard + 1}.");
        trace.Receive(shard == model.Loads.Hottest ? Hot : Other, sent, $"Shard {shard + 1} serves {key}.");
    }
}
