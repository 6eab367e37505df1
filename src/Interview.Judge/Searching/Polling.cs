using Interview.Judge.Running;

namespace Interview.Judge.Searching;

/// <summary>Finds out whether code that holds needs a short timeout to finish, or sleeps in a waiting loop.</summary>
internal static class Polling
{
    /// <summary>The sentence for the verdict, or an empty string if the code doesn't poll.</summary>
    public static string Describe(StateGraph graph)
    {
        var delays = Enumerable.Range(0, graph.Count).SelectMany(
            target => graph.GetIncoming(target).Where(edge => edge.Line > 0), (target, edge) => (target, edge));
        if (!delays.Any())
        {
            return "";
        }

        var canFinish = graph.FindFinishing(Delay.Sleep);
        var components = FindComponents(graph);
        var line = delays.Where(delay => delay.edge.Delay switch
        {
            Delay.Timeout => !canFinish[delay.edge.Source] && canFinish[delay.target],
            Delay.Sleep => components[delay.edge.Source] == components[delay.target],
            _ => false,
        }).Min(delay => (int?)delay.edge.Line);
        return line is null
            ? ""
            : $"Your code polls on line {line}: it waits for time to pass instead of being woken up.";
    }

    /// <summary>Labels the strongly connected components, with the path-based algorithm.</summary>
    private static int[] FindComponents(StateGraph graph)
    {
        // A label is 0 before the visit, the height of the open stack during it, and negative afterward.
        var labels = new int[graph.Count];
        var open = new Stack<int>();
        var roots = new Stack<int>();
        var pending = new Stack<(int State, bool IsLeaving)>([(StateGraph.Finished, false)]);
        while (pending.TryPop(out var visit))
        {
            var label = labels[visit.State];
            if (label == 0)
            {
                open.Push(visit.State);
                labels[visit.State] = open.Count;
                roots.Push(open.Count);
                pending.Push((visit.State, true));
                foreach (var edge in graph.GetIncoming(visit.State))
                {
                    pending.Push((edge.Source, false));
                }
            }
            else if (!visit.IsLeaving)
            {
                while (label > 0 && roots.Peek() > label)
                {
                    roots.Pop();
                }
            }
            else if (roots.Peek() == label)
            {
                roots.Pop();
                while (open.Count >= label)
                {
                    labels[open.Pop()] = ~visit.State;
                }
            }
        }

        return labels;
    }
}
