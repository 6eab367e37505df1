using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>A committed write that's based on a stale read, and overwrites another client's change.</summary>
/// <remarks>This is phenomenon P4 in Berenson et al., "A Critique of ANSI SQL Isolation Levels", section 4.1.</remarks>
/// <param name="Thread">The client that overwrites.</param>
/// <param name="Victim">The client whose change is lost.</param>
/// <param name="Line">The line of the write.</param>
public sealed record LostUpdate(int Thread, int Victim, string Variable, int Line)
{
    /// <summary>The start of an order in which it happens.</summary>
    public Sequence<int> Order { get; init; }

    /// <summary>Searches all orders, or returns null if none loses an update.</summary>
    /// <remarks>A state doesn't say who read what, so each is visited once for each history that reaches it.</remarks>
    internal static LostUpdate? Find(ScheduleSpace space)
    {
        var program = space.System.Program;
        if (!program.Statements.SelectMany(ReadHistory.ListBlindWrites).Any())
        {
            return null;
        }

        var start = (Node: space.Nodes.Length - 1, History: ReadHistory.Start(program));
        var visited = new HashSet<(int, ReadHistory)> { start };
        var pending = new Queue<(int Node, ReadHistory History, Sequence<int> Order)>();
        pending.Enqueue((start.Node, start.History, []));
        while (pending.TryDequeue(out var current))
        {
            var node = space.Nodes[current.Node];
            foreach (var (turn, next) in node.Next)
            {
                var history = current.History;
                new RaceTurn(program, node.State, log: null)
                {
                    OnExecuted = executed => history = history.Add(program, executed),
                }.Take(turn.Thread);
                if (history.Committed is { } lost)
                {
                    return lost with { Order = current.Order.Add(turn.Thread) };
                }

                if (visited.Add((next, history)))
                {
                    pending.Enqueue((next, history, current.Order.Add(turn.Thread)));
                }
            }
        }

        return null;
    }
}
