using Interview.Judge.Running;

namespace Interview.Judge.Searching;

/// <summary>Finds the states that can reach each other without a long delay.</summary>
internal static class Cycles
{
    /// <summary>The first state of a component that no run leaves, other than the finished state.</summary>
    public static int FindFirstTrapped(StateGraph graph)
    {
        var components = NumberComponents(graph);
        var hasExit = new bool[graph.Count + 1];
        for (var state = 0; state < graph.Count; state++)
        {
            foreach (var source in ListSources(graph, state))
            {
                hasExit[components[source]] |= components[source] != components[state];
            }
        }

        return Array.FindIndex(components, StateGraph.Initial, component => !hasExit[component]);
    }

    /// <summary>Returns the number of each state's strongly connected component, from 1.</summary>
    public static int[] NumberComponents(StateGraph graph)
    {
        // Reversing every edge doesn't change the components.
        var reversed = new Simulation.Kernel.Search.StateGraph();
        for (var state = 0; state < graph.Count; state++)
        {
            foreach (var source in ListSources(graph, state))
            {
                reversed.Add(state, source);
            }
        }

        return reversed.Components(graph.Count);
    }

    private static IEnumerable<int> ListSources(StateGraph graph, int state) =>
        graph.GetIncoming(state).Where(edge => edge.Delay != Delay.Long).Select(edge => edge.Source);
}
