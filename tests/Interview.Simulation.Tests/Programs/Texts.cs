using Interview.Simulation.Programs;

namespace Interview.Simulation.Tests.Programs;

/// <summary>Programs in which every thread does the same.</summary>
internal static class Texts
{
    /// <summary>Threads A, B, ... with the same steps after some declarations.</summary>
    public static ConcurrentProgram Same(int threads, string declarations, params string[] steps) => ProgramText.Parse(
        declarations + "\n" + string.Concat("ABCD".Take(threads).Select(name =>
            $"thread {name}\n{string.Concat(steps.Select(step => $"  {step}\n"))}")));

    public static ScheduleSpace Schedules(ConcurrentProgram program) =>
        ScheduleSpace.Of(new ProgramSystem(program));

    public static ScheduleSpace Executions(ConcurrentProgram program) =>
        ScheduleSpace.Of(new ProgramSystem(program, Counting.Executions));

    /// <summary>Values and how many ways end with them: "1:4 2:2".</summary>
    public static string Of(ScheduleSpace space, string name) => string.Join(
        ' ',
        space.Distribution(state => space.System.ValueOf(state, name)).Select(count => $"{count.Value}:{count.Count}"));
}
