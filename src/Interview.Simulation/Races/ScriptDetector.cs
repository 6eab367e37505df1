using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>Finds programs whose outcome is scripted, instead of decided by the SQL and Redis engine.</summary>
public static class ScriptDetector
{
    /// <summary>Whether a program has no rows or keys, or steers itself with variables that no server holds.</summary>
    /// <remarks>A counter that's only counted up is fine: it observes the run, and can't change it.</remarks>
    public static bool IsScript(ConcurrentProgram program)
    {
        if (program.Variables.IsEmpty)
        {
            return true;
        }

        return program.Statements.Any(
            statement => statement is Assign || statement.ListInputs().Any(program.Counters.Contains));
    }
}
