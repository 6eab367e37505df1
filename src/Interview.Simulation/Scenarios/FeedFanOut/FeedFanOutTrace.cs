using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.FeedFanOut;

/// <summary>Builds the trace of each account tier's load, smallest first, with a running total.</summary>
internal static class FeedFanOutTrace
{
    private const int Feeds = 0;

    public static Trace Build(FeedFanOutModel model)
    {
        var trace = new TraceBuilder(
        [
            new Lane("Feeds", "feed store"),
            .. model.Sizes.Select(size => new Lane($"{ProseNumber.Of(size.Followers)} followers", "accounts")),
        ]);
        var total = 0m;
        foreach (var (i, size) in model.Sizes.Index())
        {
            total += model.GetOperations(size);
            AddTier(trace, i + 1, size, model.GetOperations(size), new StateChange("total", ProseNumber.Of(total, 1)));
        }

        trace.Add(Feeds, model.Holds ? TraceEventKind.Local : TraceEventKind.Violation, model.Reason);
        return trace.Build();
    }

    private static void AddTier(TraceBuilder trace, int lane, AccountSize size, decimal operations, StateChange total)
    {
        var followers = ProseNumber.Of(size.Followers);
        var work = ProseNumber.Of(operations, 1);
        if (size.IsPulled)
        {
            var asked = trace.Add(
                Feeds, TraceEventKind.Send,
                $"Whenever someone opens the feed, accounts with {followers} followers are looked up.", total);
            trace.Receive(lane, asked, $"That's {ProseNumber.Count(work, "lookup")} a second.");
        }
        else
        {
            var posted = trace.Add(
                lane, TraceEventKind.Send,
                $"Each post by an account with {followers} followers is copied into {followers} feeds.");
            trace.Receive(Feeds, posted, $"That's {ProseNumber.Count(work, "insert")} a second.", total);
        }
    }
}
