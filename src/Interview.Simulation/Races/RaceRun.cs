using System.Collections.Immutable;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>A program run in one order. As with a real connection, a client that's waiting sends nothing.</summary>
/// <param name="System">The program.</param>
/// <param name="Order">The thread that sends each step.</param>
/// <param name="Last">The state after the last step.</param>
public sealed record RaceRun(ProgramSystem System, Sequence<int> Order, ProgramState Last)
{
    public ConcurrentProgram Program => System.Program;

    public bool IsComplete => System.IsLast(Last);

    public static ProgramSystem CreateSystem(ConcurrentProgram program) =>
        new(program, Counting.Requests) { AbortsDeadlocks = true };

    /// <summary>Runs the closest possible order, postponing a waiting client's turns and dropping extras.</summary>
    public static RaceRun Start(ProgramSystem system, IEnumerable<int> order) =>
        new RaceRun(system, [], system.Initial).Continue(order);

    /// <summary>Runs a link's choices, each of which is an index among the clients that can send a step.</summary>
    public static RaceRun Replay(ProgramSystem system, IEnumerable<ushort> choices)
    {
        var run = Start(system, []);
        foreach (var choice in choices)
        {
            var enabled = new List<Turn>();
            system.Enabled(run.Last, enabled);
            run = run.Continue([enabled[choice].Thread]);
        }

        return run;
    }

    /// <summary>Runs the remaining steps, with the clients taking turns.</summary>
    public RaceRun Finish()
    {
        var run = this;
        while (!run.IsComplete)
        {
            run = run.Continue(Enumerable.Range(0, Program.Threads.Length));
        }

        return run;
    }

    /// <summary>Lists what each turn causes, starting with the sender's own step.</summary>
    public IEnumerable<ImmutableArray<Happening>> ListTurns()
    {
        var state = System.Initial;
        foreach (var turn in Order.Select(thread => new Turn(thread)))
        {
            yield return System.Happenings(state, turn);
            System.TryApply(state, turn, out state);
        }
    }

    /// <summary>Lists every attempt to run a statement, in the order that they happen.</summary>
    public IEnumerable<ExecutedStatement> ListStatements() => ListTurns()
        .SelectMany(turn => turn.SelectMany(happening => happening.Statements).OrderBy(executed => executed.Position));

    /// <summary>Finds the nearest order with a step earlier (-1) or later (1), or null if there's none.</summary>
    /// <remarks>The client's adjacent steps come along, so that each client keeps its own order.</remarks>
    public Sequence<int>? Move(int position, int direction)
    {
        var thread = Order[position];
        var wanted = Order.ToList();
        for (var other = position + direction; other >= 0 && other < Order.Count; other += direction)
        {
            if (Order[other] == thread)
            {
                continue;
            }

            wanted.RemoveAt(other);
            wanted.Insert(position, Order[other]);
            position += direction;
            var moved = Start(System, wanted).Finish().Order;
            if (moved != Order)
            {
                return moved;
            }
        }

        return null;
    }

    private RaceRun Continue(IEnumerable<int> order)
    {
        var run = this;
        var wanted = order.ToList();
        var i = 0;
        while (i < wanted.Count)
        {
            if (System.TryApply(run.Last, new Turn(wanted[i]), out var next))
            {
                run = new RaceRun(System, run.Order.Add(wanted[i]), next);
                wanted.RemoveAt(i);

                // This step may have unblocked a postponed turn, so start over.
                i = 0;
            }
            else
            {
                i++;
            }
        }

        return run;
    }
}
