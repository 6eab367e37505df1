using System.Runtime.InteropServices;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Chooses what happens next in a run.</summary>
/// <remarks>Use a new instance for each run. For interactive choices, use <see cref="IPlayback"/>.</remarks>
public interface IChooser
{
    /// <summary>Chooses one of the candidates.</summary>
    /// <param name="candidates">The possible actions, in choice order; at least one.</param>
    /// <returns>The chosen candidate's index in the span.</returns>
    int Choose(ReadOnlySpan<Candidate> candidates);
}

/// <summary>An enabled action that a chooser can pick.</summary>
/// <param name="Choice">The action's index among the state's enabled actions, as stored in links.</param>
/// <param name="Process">The number of the process that would act; see <see cref="IProcesses{TAction}"/>.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Candidate(ushort Choice, int Process);
