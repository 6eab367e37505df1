using Interview.Judge.Running;

namespace Interview.Judge.Searching;

/// <summary>Finds strongly connected components, ignoring long delays, with the path-based algorithm.</summary>
internal static class StrongComponents
{
    /// <summary>The first state of a component that no run leaves, other than the finished state.</summary>
    public static int FindFirstTrapped(StateGraph graph)
    {
        var labels = Label(graph);
        var hasExit = new bool[graph.Count];
        for (var state = 0; state < graph.Count; state++)
        {
            foreach (var edge in graph.GetIncoming(state))
            {
                if (edge.Delay != Delay.Long && labels[edge.Source] != labels[state])
                {
                    hasExit[GetRepresentative(labels[edge.Source])] = true;
                }
            }
        }

        return Array.FindIndex(labels, StateGraph.Initial, label => !hasExit[GetRepresentative(label)]);
    }

    /// <summary>For each state, the bitwise complement of the state that represents its component.</summary>
    public static int[] Label(StateGraph graph)
    {
        // A label is 0 before the visit, the height of the open stack during it, and negative afterward.
        var labels = new int[graph.Count];
        var open = new Stack<int>();
        var roots = new Stack<int>();
        var allStates = Enumerable.Range(0, graph.Count).Select(state => (State: state, IsLeaving: false));
        var pending = new Stack<(int State, bool IsLeaving)>(allStates);
        while (pending.TryPop(out var visit))
        {
            var label = labels[visit.State];
            if (label == 0)
            {
                open.Push(visit.State);
                labels[visit.State] = open.Count;
                roots.Push(open.Count);
                pending.Push((visit.State, true));
                foreach (var edge in graph.GetIncoming(visit.State).Where(edge => edge.Delay != Delay.Long))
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

    private static int GetRepresentative(int label) => ~label;
}
