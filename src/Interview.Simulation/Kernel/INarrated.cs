using Interview.Simulation.Traces;

namespace Interview.Simulation.Kernel;

/// <summary>Provides readable action names, reasons for disabled actions, and traces for a system.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <typeparam name="TAction">The action type.</typeparam>
public interface INarrated<TState, TAction>
{
    /// <summary>Returns a short label for an enabled action, such as "S1 receives Vote from S2".</summary>
    /// <param name="state">The state in which it can be taken.</param>
    string Name(in TState state, in TAction action);

    /// <summary>Adds the actions that a user might expect in a state but that are disabled, with reasons.</summary>
    /// <param name="into">The collection that receives the actions.</param>
    void Disabled(in TState state, ICollection<DisabledAction> into);

    /// <summary>Creates a narrator that builds the trace of one run.</summary>
    INarrator<TState, TAction> Narrate();
}

/// <summary>An action that can't be taken, with the reason.</summary>
/// <param name="Name">The action in a few words, such as "S3 votes for S1".</param>
/// <param name="Reason">Why not, as a sentence: "Its log ends in term 2, after term 1."</param>
public sealed record DisabledAction(string Name, string Reason)
{
    /// <summary>The lane of the process that the action is about, or null if there is none.</summary>
    public int? Lane { get; init; }

    /// <summary>The kind of fault that the action would be, or else <see cref="TraceEventKind.Local"/>.</summary>
    public TraceEventKind Kind { get; init; }
}

/// <summary>Writes the trace of one run, step by step.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <typeparam name="TAction">The action type.</typeparam>
public interface INarrator<TState, TAction>
{
    /// <summary>Adds the events of a step.</summary>
    /// <param name="before">The state before it.</param>
    /// <param name="action">The action taken.</param>
    /// <param name="after">The state after it.</param>
    void Step(in TState before, in TAction action, in TState after);

    /// <summary>Returns the trace of all steps so far.</summary>
    Trace Build();
}
