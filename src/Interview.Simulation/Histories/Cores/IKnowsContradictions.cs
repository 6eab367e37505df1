namespace Interview.Simulation.Histories.Cores;

/// <summary>A model that finds its own contradictions directly, so long histories don't need shrinking.</summary>
internal interface IKnowsContradictions<TOperation, TResult>
{
    /// <summary>Returns a few non-linearizable operations near where the search failed, or null.</summary>
    /// <param name="operations">One object's operations, in invocation order.</param>
    /// <param name="blocking">The operation that the search couldn't linearize.</param>
    /// <param name="budget">The limit on states explored.</param>
    IllegalCore? CoreNear(Operation<TOperation, TResult>[] operations, int blocking, StateBudget budget);
}
