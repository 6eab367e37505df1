using System.Globalization;
using System.Runtime.InteropServices;

namespace Interview.Simulation.Programs;

/// <summary>A validation error in a program.</summary>
/// <param name="Place">The error's location.</param>
/// <param name="Text">The error message.</param>
internal sealed record ProgramFault(ProgramPlace Place, string Text)
{
    public string Describe(ConcurrentProgram program) => Place switch
    {
        { Thread: < 0 } => Text,
        { Step: < 0 } => string.Create(CultureInfo.InvariantCulture, $"Thread {Place.Thread + 1}: {Text}"),
        _ => string.Create(
            CultureInfo.InvariantCulture,
            $"Thread {program.Threads[Place.Thread].Name}, step {Place.Step + 1}, "
            + $"statement {Place.Statement + 1}: {Text}"),
    };
}

/// <summary>A location in a program.</summary>
/// <param name="Thread">The index of the thread, or -1 for the declarations before the threads.</param>
/// <param name="Step">The index of the step or declaration, or -1 for the thread or program as a whole.</param>
/// <param name="Statement">The index of the statement within the step.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ProgramPlace(int Thread, int Step = -1, int Statement = 0);
