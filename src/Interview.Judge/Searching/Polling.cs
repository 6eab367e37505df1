using Interview.Judge.Running;

namespace Interview.Judge.Searching;

/// <summary>Detects whether passing code relies on a short timeout, or sleeps in a wait loop.</summary>
internal static class Polling
{
    /// <summary>The sentence for the verdict, or an empty string if the code doesn't poll.</summary>
    public static string Describe(StateGraph graph)
    {
        var delays =
            from target in Enumerable.Range(0, graph.Count)
            from edge in graph.GetIncoming(target).Where(incoming => incoming.Line > 0)
            select (target, edge);
        if (!delays.Any())
        {
            return "";
        }

        var canFinish = graph.FindFinishing(Delay.Sleep);
        var components = Cycles.NumberComponents(graph);

        // A timeout polls if the check can't finish without one, and a sleep polls if it's part of a cycle.
        var polls = delays.Where(delay => delay.edge.Delay switch
        {
            Delay.Timeout => !canFinish[delay.edge.Source] && canFinish[delay.target],
            Delay.Sleep => components[delay.edge.Source] == components[delay.target],
            _ => false,
        });
        var line = polls.Min(delay => (int?)delay.edge.Line);
        return line is null
            ? ""
            : $"The code polls on line {line}: it waits for time to pass instead of being woken up.";
    }
}
