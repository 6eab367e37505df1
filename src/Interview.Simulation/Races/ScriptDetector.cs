using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>Finds programs whose outcome is scripted, instead of decided by the SQL and Redis engine.</summary>
internal static class ScriptDetector
{
    /// <summary>Whether a program has no rows or keys, or steers itself with variables that no server holds.</summary>
    /// <remarks>A counter that's only counted up is fine: it observes the run, and can't change it.</remarks>
    public static bool IsScript(ConcurrentProgram program)
    {
        if (program.Variables.IsEmpty)
        {
            return true;
        }

        var statements = program.Threads.SelectMany(thread => thread.Steps).SelectMany(step => step.Statements);
        return statements.Any(statement => statement is Assign || ListInputs(statement).Any(program.Counters.Contains));
    }

    private static IEnumerable<string> ListInputs(Statement statement) => statement switch
    {
        Require require => require.Condition.Names,
        Branch branch => branch.Condition.Names,
        Compute compute => compute.Value.Names,
        Write write => write.Value.Names,
        Update update => update.Value.Names
            .Concat(update.When?.Names ?? [])
            .Concat(update.OtherColumns.SelectMany(ListInputs)),
        CompareAndSet swap => swap.Value.Names,
        SetKey set => set.Value.Names,
        DeleteKey delete => delete.Expected?.Names ?? [],
        _ => [],
    };
}
