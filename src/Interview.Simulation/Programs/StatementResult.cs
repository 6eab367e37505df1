using System.Runtime.InteropServices;

namespace Interview.Simulation.Programs;

/// <summary>The result of executing one statement.</summary>
/// <param name="State">The state after it.</param>
/// <param name="Text">What happened, as the rest of a sentence: "reads x = 0".</param>
/// <param name="Holder">The thread that blocks the statement, or null.</param>
/// <param name="GoesBack">Whether the thread is now at an earlier step.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct StatementResult(
    ProgramState State, string Text, int? Holder = null, bool GoesBack = false);
