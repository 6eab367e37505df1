using System.Text.RegularExpressions;
using Interview.Playback.Drawing;
using Interview.Simulation.Programs;

namespace Interview.Playback.Races;

/// <summary>Applies a program's labels.</summary>
public static partial class ProgramWording
{
    public static string GetName(this ConcurrentProgram program, int thread) =>
        program.Labels.Threads.GetValueOrDefault(program.Threads[thread].Name, program.Threads[thread].Name);

    internal static string FormatValue(this ConcurrentProgram program, long value) =>
        program.Labels.Texts.Find(value) ?? Prose.FormatNumber(value).Replace('-', '−');

    /// <summary>Replaces each <c>{name}</c> with its value. A thread also sees its locals and its own writes.</summary>
    internal static string Fill(this ProgramSystem system, string label, ProgramState state, int? thread = null) =>
        PlaceholderRegex().Replace(label, match =>
        {
            var value = FindValue(system, name: match.Value[1..^1], state, thread);
            return value is null ? match.Value : system.Program.FormatValue(value.Value);
        });

    private static long? FindValue(ProgramSystem system, string name, ProgramState state, int? thread)
    {
        if (thread is { } threadIndex)
        {
            var local = system.Program.Locals[threadIndex].IndexOf(name);
            if (local >= 0)
            {
                return state.Threads[threadIndex].Locals[local];
            }

            var row = system.Program.Variable(name);
            if (row >= 0)
            {
                return Rows.Newest(state, threadIndex, row);
            }
        }

        return system.Program.HasValue(name) ? system.ValueOf(state, name) : null;
    }

    [GeneratedRegex(@"\{\w+\}", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex PlaceholderRegex();
}
