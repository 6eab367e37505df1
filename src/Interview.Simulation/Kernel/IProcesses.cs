namespace Interview.Simulation.Kernel;

/// <summary>Maps actions to the processes that take them, for fairness and scheduling.</summary>
/// <typeparam name="TAction">The action type.</typeparam>
public interface IProcesses<TAction>
{
    /// <summary>Returns the zero-based index of the acting process. The network can count as a process.</summary>
    int ProcessOf(in TAction action);

    /// <summary>Whether <see cref="Fairness"/> never forces an action, such as a crash, or asking for a lock.</summary>
    bool IsOptional(in TAction action) => false;
}
