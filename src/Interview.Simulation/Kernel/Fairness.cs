namespace Interview.Simulation.Kernel;

/// <summary>What a search assumes about the scheduler, for each process of an <see cref="IProcesses{TAction}"/>.
/// </summary>
/// <remarks>
/// L. Lamport, "Specifying Systems", 2002, chapter 8: WF and SF of each process. As there, a step that leaves the state
/// as it is doesn't count, so a process that spins is blocked. A run can stop where only optional steps are left.
/// </remarks>
public enum Fairness
{
    /// <summary>No fairness: a process can starve as long as others keep running.</summary>
    None,

    /// <summary>A process that is continuously enabled eventually takes a step.</summary>
    Weak,

    /// <summary>
    /// A process that is enabled infinitely often eventually takes a step, even if it is blocked in between.
    /// </summary>
    Strong,
}
