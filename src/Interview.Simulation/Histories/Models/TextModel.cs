using Interview.Simulation.Histories.Cores;

namespace Interview.Simulation.Histories.Models;

/// <summary>The sequential specification of an initially empty string with read, write, and append.</summary>
/// <remarks>This matches the values of the key-value stores in Porcupine's tests.</remarks>
public sealed class TextModel
    : ISequentialModel<string, Request, string>,
        IAppendOnly<string, Request, string>,
        IKnowsContradictions<Request, string>
{
    /// <inheritdoc/>
    public string Initial => string.Empty;

    /// <inheritdoc/>
    /// <exception cref="ArgumentOutOfRangeException">The model doesn't support the request.</exception>
    public string Apply(in string state, in Request operation, out string next)
    {
        next = state;
        switch (operation.Verb)
        {
            case Verb.Read:
                return state;
            case Verb.Write:
                next = operation.Value;
                return Request.Done;
            case Verb.Append:
                next = state + operation.Value;
                return Request.Done;
            default:
                throw Request.Unsupported("text", operation, "read, write, append");
        }
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in string state) => Kernel.Fingerprint.Of(state);

    /// <inheritdoc/>
    public bool Explains(in Request operation, Operation<Request, string> seen) =>
        seen is { Input.Verb: Verb.Read, End: OperationEnd.Returned }
        && seen.Result!.Contains(operation.Value, StringComparison.Ordinal);

    /// <inheritdoc/>
    public bool ChangesNothing(in Request operation, string result) => operation.Verb == Verb.Read;

    /// <inheritdoc/>
    bool IAppendOnly<string, Request, string>.CanGrowTo(in string state, string result) =>
        result.StartsWith(state, StringComparison.Ordinal);

    /// <inheritdoc/>
    bool IAppendOnly<string, Request, string>.StartsAnew(in Request operation, string result) =>
        operation.Verb == Verb.Write && result.StartsWith(operation.Value, StringComparison.Ordinal);

    /// <inheritdoc/>
    IllegalCore? IKnowsContradictions<Request, string>.CoreNear(
        Operation<Request, string>[] operations, int blocking, StateBudget budget) =>
        AppendCore.FindNear(operations, blocking, text => text);
}
