namespace Interview.Simulation.Histories;

/// <summary>A model whose reads show in which order earlier operations happened, as those of a list do.</summary>
internal interface IAppendOnly<TState, TOperation, TResult>
{
    /// <summary>Whether appends alone can extend a state so that a read returns the result.</summary>
    bool CanGrowTo(in TState state, TResult result);

    /// <summary>Whether an operation overwrites the state with a prefix of the result.</summary>
    bool StartsAnew(in TOperation operation, TResult result);
}
