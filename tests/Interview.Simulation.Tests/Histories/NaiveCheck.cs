using Interview.Simulation.Histories;

namespace Interview.Simulation.Tests.Histories;

/// <summary>
/// A brute-force checker that tries every order with every subset of pending operations, without memoization.
/// </summary>
internal static class NaiveCheck
{
    public static bool IsLinearizable<TState>(
        ISequentialModel<TState, Request, string> model, IEnumerable<Operation<Request, string>> history)
        where TState : IEquatable<TState> =>
        Some(model, model.Initial, [.. history.Where(operation => operation.End != OperationEnd.Failed)], _ => true);

    public static bool IsSequential<TState>(
        ISequentialModel<TState, Request, string> model, IEnumerable<Operation<Request, string>> history)
        where TState : IEquatable<TState> =>
        Some(model, model.Initial, [.. history.Where(operation => operation.End != OperationEnd.Failed)], SameClient);

    private static bool SameClient((string First, string Second) clients) => clients.First == clients.Second;

    private static bool Some<TState>(
        ISequentialModel<TState, Request, string> model,
        TState state,
        List<Operation<Request, string>> left,
        Func<(string First, string Second), bool> counts)
        where TState : IEquatable<TState>
    {
        if (left.TrueForAll(operation => operation.End == OperationEnd.Unknown))
        {
            return true;
        }

        foreach (var operation in left)
        {
            var others = left.FindAll(other => other != operation || !ReferenceEquals(other, operation));
            if (others.Exists(other => other.Return < operation.Call && counts((other.Client, operation.Client))))
            {
                continue;
            }

            var result = model.Apply(state, operation.Input, out var next);
            if ((operation.End == OperationEnd.Unknown || result == operation.Result)
                && Some(model, next, others, counts))
            {
                return true;
            }
        }

        return false;
    }
}
