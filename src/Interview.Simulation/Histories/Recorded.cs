using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Clusters;

namespace Interview.Simulation.Histories;

/// <summary>Turns what the clients of a cluster recorded into a history to check.</summary>
public static class Recorded
{
    /// <summary>
    /// Decodes recorded operations into a history, naming the clients <c>c0</c>, <c>c1</c>, and so on.
    /// </summary>
    /// <param name="operations">What the clients recorded.</param>
    /// <param name="input">Decodes an operation.</param>
    /// <param name="result">Decodes a result, given the encoded operation and the encoded result.</param>
    /// <typeparam name="TOperation">The request type.</typeparam>
    /// <typeparam name="TResult">The result type.</typeparam>
    public static ImmutableArray<Operation<TOperation, TResult>> Of<TOperation, TResult>(
        IEnumerable<RecordedOperation> operations, Func<long, TOperation> input, Func<long, long, TResult> result) =>
    [
        .. operations.Select(operation =>
        {
            var client = string.Create(CultureInfo.InvariantCulture, $"c{operation.Client}");
            var request = input(operation.Operation);
            if (operation is { Return: { } end, Result: { } answer })
            {
                return Operation.Returned(client, operation.Call, end, request, result(operation.Operation, answer));
            }

            return Operation.Unknown<TOperation, TResult>(client, operation.Call, request);
        }),
    ];
}
