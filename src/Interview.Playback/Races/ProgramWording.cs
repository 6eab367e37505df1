using System.Text.RegularExpressions;
using Interview.Playback.Drawing;
using Interview.Simulation.Programs;

namespace Interview.Playback.Races;

/// <summary>Applies a program's labels.</summary>
internal static partial class ProgramWording
{
    public static string GetName(this ConcurrentProgram program, int thread) =>
        program.Labels.Threads.GetValueOrDefault(program.Threads[thread].Name, program.Threads[thread].Name);

    public static string FormatValue(this ConcurrentProgram program, long value) =>
        program.Labels.Texts.Find(value) ?? Prose.FormatNumber(value).Replace('-', '−');

    /// <summary>Replaces each <c>{name}</c> with its value. A thread also sees its locals and its own writes.</summary>
    public static string Fill(this ProgramSystem system, string label, ProgramState state, int? thread = null) =>
        PlaceholderRegex().Replace(label, match => FindValue(system, match.Value[1..^1], state, thread) is { } value
            ? system.Program.FormatValue(value)
            : match.Value);

    private static long? FindValue(ProgramSystem system, string name, ProgramState state, int? thread) => thread switch
    {
        { } own when system.Program.Locals[own].IndexOf(name) is >= 0 and var local => state.Threads[own].Locals[local],
        { } own when system.Program.Variable(name) is >= 0 and var row => Rows.Newest(state, own, row),
        _ => system.Program.HasValue(name) ? system.ValueOf(state, name) : null,
    };

    [GeneratedRegex(@"\{\w+\}", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex PlaceholderRegex();
}
