namespace Interview.Simulation.Programs;

/// <summary>Formats schedules as sequences of thread names, such as <c>ABAB</c>.</summary>
internal static class ScheduleText
{
    /// <summary>Formats a schedule as thread names, separated by spaces unless all are single letters.</summary>
    /// <param name="program">The program whose threads it names.</param>
    public static string Print(ConcurrentProgram program, IEnumerable<Turn> turns)
    {
        var separator = program.Threads.All(thread => thread.Name.Length == 1) ? string.Empty : " ";
        return string.Join(separator, turns.Select(turn => program.Threads[turn.Thread].Name));
    }
}
