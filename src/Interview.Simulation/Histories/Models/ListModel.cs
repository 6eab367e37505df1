using Interview.Simulation.Histories.Cores;

namespace Interview.Simulation.Histories.Models;

/// <summary>
/// The sequential specification of an append-only list whose reads return all values, such as <c>[1 2]</c>.
/// </summary>
public sealed class ListModel
    : ISequentialModel<ValueList, Request, string>,
        IAppendOnly<ValueList, Request, string>,
        IKnowsContradictions<Request, string>
{
    /// <inheritdoc/>
    public ValueList Initial => ValueList.Empty;

    /// <inheritdoc/>
    /// <exception cref="ArgumentOutOfRangeException">The model doesn't support the request.</exception>
    public string Apply(in ValueList state, in Request operation, out ValueList next)
    {
        next = state;
        switch (operation.Verb)
        {
            case Verb.Read:
                return state.ToString();
            case Verb.Append:
                next = new ValueList(state.Values.Add(operation.Value));
                return Request.Done;
            default:
                throw Request.Unsupported("list", operation, "read, append");
        }
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in ValueList state) => state.Fingerprint;

    /// <inheritdoc/>
    public bool Explains(in Request operation, Operation<Request, string> seen) =>
        seen is { Input.Verb: Verb.Read, End: OperationEnd.Returned }
        && seen.Result!.AsSpan().Trim("[]").ToString().Split(' ').Contains(operation.Value, StringComparer.Ordinal);

    /// <inheritdoc/>
    public bool ChangesNothing(in Request operation, string result) => operation.Verb == Verb.Read;

    /// <inheritdoc/>
    bool IAppendOnly<ValueList, Request, string>.CanGrowTo(in ValueList state, string result)
    {
        var withoutClosingBracket = state.ToString().AsSpan(..^1);
        return result.AsSpan().StartsWith(withoutClosingBracket, StringComparison.Ordinal);
    }

    /// <inheritdoc/>
    bool IAppendOnly<ValueList, Request, string>.StartsAnew(in Request operation, string result) => false;

    /// <inheritdoc/>
    IllegalCore? IKnowsContradictions<Request, string>.CoreNear(
        Operation<Request, string>[] operations, int blocking, StateBudget budget) =>
        AppendCore.FindNear(operations, blocking, Spaced);

    /// <summary>Pads values with spaces, so that substring searches match only whole values.</summary>
    private static string Spaced(string values)
    {
        var items = values.Trim('[', ']');
        return items.Length > 0 ? $" {items} " : " ";
    }
}
