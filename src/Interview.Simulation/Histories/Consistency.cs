using Interview.Simulation.Histories.Transactions;

namespace Interview.Simulation.Histories;

/// <summary>Checks operation histories against consistency models, such as linearizability.</summary>
public static class Consistency
{
    /// <summary>The default maximum number of states that a check explores.</summary>
    public const long DefaultMaxStates = 1_000_000;

    /// <summary>Checks whether every operation appears to take effect atomically between its call and return.</summary>
    /// <param name="model">The sequential specification of one object.</param>
    /// <param name="history">The operations, in any order. At equal times a call counts as before a return.</param>
    /// <param name="maxStates">
    /// The maximum states to explore. Minimizing a violation gets a separate budget of the same size.
    /// </param>
    /// <param name="cancel">Ends the check with an <see cref="OperationCanceledException"/>.</param>
    /// <typeparam name="TState">The state type of one object.</typeparam>
    /// <typeparam name="TOperation">The request type.</typeparam>
    /// <typeparam name="TResult">The result type.</typeparam>
    /// <exception cref="ArgumentOutOfRangeException">The state limit is less than 1.</exception>
    /// <remarks>M. Herlihy, J. Wing, "Linearizability", ACM TOPLAS 12(3), 1990.</remarks>
    public static ConsistencyResult Linearizable<TState, TOperation, TResult>(
        ISequentialModel<TState, TOperation, TResult> model,
        IReadOnlyList<Operation<TOperation, TResult>> history,
        long maxStates = DefaultMaxStates,
        CancellationToken cancel = default)
        where TState : IEquatable<TState>
        where TResult : IEquatable<TResult> =>
        Linearizable(model, history, _ => string.Empty, maxStates, cancel);

    /// <summary>Checks a multi-object history for linearizability, one object at a time.</summary>
    /// <param name="model">The sequential specification of one object.</param>
    /// <param name="history">The operations, in any order.</param>
    /// <param name="objectOf">Returns the name of the object that an operation targets.</param>
    /// <param name="maxStates">The maximum states to explore, across all objects.</param>
    /// <param name="cancel">Ends the check with an <see cref="OperationCanceledException"/>.</param>
    /// <typeparam name="TState">The state type of one object.</typeparam>
    /// <typeparam name="TOperation">The request type.</typeparam>
    /// <typeparam name="TResult">The result type.</typeparam>
    /// <exception cref="ArgumentOutOfRangeException">The state limit is less than 1.</exception>
    /// <remarks>
    /// A history is linearizable if and only if each object's subhistory is (Herlihy and Wing, theorem 1).
    /// </remarks>
    public static ConsistencyResult Linearizable<TState, TOperation, TResult>(
        ISequentialModel<TState, TOperation, TResult> model,
        IReadOnlyList<Operation<TOperation, TResult>> history,
        Func<TOperation, string> objectOf,
        long maxStates = DefaultMaxStates,
        CancellationToken cancel = default)
        where TState : IEquatable<TState>
        where TResult : IEquatable<TResult>
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(maxStates, 1);
        var check = new HistoryCheck<TState, TOperation, TResult>(model, history, new RealTimeOrder());
        return check.Run(objectOf, new StateBudget(maxStates, cancel), new StateBudget(maxStates, cancel));
    }

    /// <summary>
    /// Checks sequential consistency: whether some total order preserves each client's order and explains every result.
    /// </summary>
    /// <param name="model">
    /// The sequential specification of all objects, such as <see cref="Models.ObjectsModel{TState}"/>.
    /// </param>
    /// <param name="history">
    /// The operations. A client's operations are ordered if one returned before the other was called.
    /// </param>
    /// <param name="maxStates">
    /// The maximum states to explore. Minimizing a violation gets a separate budget of the same size.
    /// </param>
    /// <param name="cancel">Ends the check with an <see cref="OperationCanceledException"/>.</param>
    /// <typeparam name="TState">The combined state type of all objects.</typeparam>
    /// <typeparam name="TOperation">The request type.</typeparam>
    /// <typeparam name="TResult">The result type.</typeparam>
    /// <exception cref="ArgumentOutOfRangeException">The state limit is less than 1.</exception>
    /// <remarks>
    /// L. Lamport, 1979. Unlike linearizability, sequential consistency isn't composable, so objects can't be checked
    /// separately.
    /// </remarks>
    public static ConsistencyResult Sequential<TState, TOperation, TResult>(
        ISequentialModel<TState, TOperation, TResult> model,
        IReadOnlyList<Operation<TOperation, TResult>> history,
        long maxStates = DefaultMaxStates,
        CancellationToken cancel = default)
        where TState : IEquatable<TState>
        where TResult : IEquatable<TResult>
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(maxStates, 1);
        var check = new HistoryCheck<TState, TOperation, TResult>(model, history, new ClientOrder());
        return check.Run(_ => string.Empty, new StateBudget(maxStates, cancel), new StateBudget(maxStates, cancel));
    }

    /// <summary>Finds isolation anomalies in transactions that append to and read lists.</summary>
    /// <param name="transactions">The transactions, in any order; they may have overlapped.</param>
    /// <returns>
    /// The anomalies, with their transactions and explanations, and the isolation levels that allow them.
    /// </returns>
    /// <exception cref="ArgumentException">A value is appended to a list twice.</exception>
    /// <remarks>
    /// K. Kingsbury, P. Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations", VLDB 2020. Order
    /// is inferred from reads alone, ignoring real time and sessions.
    /// </remarks>
    public static AnomalyReport ListAppend(IReadOnlyList<Transaction> transactions)
    {
        var history = new ListHistory(transactions);
        var direct = DirectAnomalies.Find(history).ToArray();
        var edges = Dependencies.Find(history, history.Keys.Where(history.HasOrder));
        var cycles = new CycleSearch(transactions, edges).Find();
        var firstOfEachKind = direct.Concat(cycles)
            .GroupBy(anomaly => anomaly.Kind)
            .OrderBy(kind => kind.Key)
            .Select(kind => kind.First());
        return new AnomalyReport([.. firstOfEachKind], edges);
    }
}
