using Interview.Simulation.Histories;

namespace Interview.Simulation.Tests.Histories;

/// <summary>Calls the consistency checkers with the test's cancellation token.</summary>
internal static class Checker
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static ConsistencyResult Linearizable<TState>(
        ISequentialModel<TState, Request, string> model,
        IReadOnlyList<Operation<Request, string>> history,
        long maxStates = Consistency.DefaultMaxStates)
        where TState : IEquatable<TState> =>
        Consistency.Linearizable(model, history, maxStates, Cancel);

    public static ConsistencyResult LinearizableByKey<TState>(
        ISequentialModel<TState, Request, string> model, IReadOnlyList<Operation<Request, string>> history)
        where TState : IEquatable<TState> =>
        Consistency.Linearizable(model, history, request => request.Key, cancel: Cancel);

    public static ConsistencyResult Sequential<TState>(
        ISequentialModel<TState, Request, string> model,
        IReadOnlyList<Operation<Request, string>> history,
        long maxStates = Consistency.DefaultMaxStates)
        where TState : IEquatable<TState> =>
        Consistency.Sequential(model, history, maxStates, Cancel);
}
