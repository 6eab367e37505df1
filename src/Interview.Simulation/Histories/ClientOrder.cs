namespace Interview.Simulation.Histories;

/// <summary>The ordering rule for sequential consistency: only each client's program order is preserved.</summary>
/// <remarks>
/// Most histories have a valid order in which updates roughly follow real time. Such orders are few and fail fast, so
/// they are tried first. Short histories use the first valid order by invocation time instead, which is easiest to
/// read.
/// </remarks>
internal sealed class ClientOrder : IOrderRule
{
    private const int FewOperations = 16;

    /// <summary>
    /// The initial lag, in calls, when no real-time order exists. Each retry more than quadruples it.
    /// </summary>
    private const int FirstLag = 16;

    public OrderSearchResult Find<TState, TOperation, TResult>(
        ISequentialModel<TState, TOperation, TResult> model,
        Operation<TOperation, TResult>[] operations,
        StateBudget budget)
        where TState : IEquatable<TState>
        where TResult : IEquatable<TResult>
    {
        var maxLag = operations.Length;
        if (operations.Length <= FewOperations)
        {
            return new SequentialSearch<TState, TOperation, TResult>(
                model, operations, budget, maxLag, readsFirst: false).Run();
        }

        for (var lag = 0; lag < maxLag; lag = (4 * lag) + FirstLag)
        {
            // Leave half of this budget for the larger lags. A parent budget can still run out first.
            var search = new SequentialSearch<TState, TOperation, TResult>(
                model, operations, budget.CreateChild(budget.Left / 2), lag);
            var found = search.Run();
            var isProvenIllegal = found.Outcome == Outcome.Illegal && !search.IsPartial;
            if (found.Outcome == Outcome.Legal || isProvenIllegal)
            {
                return found;
            }
        }

        return new SequentialSearch<TState, TOperation, TResult>(model, operations, budget, maxLag).Run();
    }
}
