namespace Interview.Simulation.Histories;

/// <summary>A consistency model's ordering constraints, with a search for a valid order.</summary>
internal interface IOrderRule
{
    /// <summary>Searches for a valid order within the state budget.</summary>
    OrderSearchResult Find<TState, TOperation, TResult>(
        ISequentialModel<TState, TOperation, TResult> model,
        Operation<TOperation, TResult>[] operations,
        StateBudget budget)
        where TState : IEquatable<TState>
        where TResult : IEquatable<TResult>;
}

/// <summary>The ordering rule for linearizability: non-overlapping operations keep their real-time order.</summary>
internal sealed class RealTimeOrder : IOrderRule
{
    public OrderSearchResult Find<TState, TOperation, TResult>(
        ISequentialModel<TState, TOperation, TResult> model,
        Operation<TOperation, TResult>[] operations,
        StateBudget budget)
        where TState : IEquatable<TState>
        where TResult : IEquatable<TResult> =>
        new LinearizationSearch<TState, TOperation, TResult>(model, operations, budget).Run();
}
