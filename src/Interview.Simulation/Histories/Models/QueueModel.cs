namespace Interview.Simulation.Histories.Models;

/// <summary>The sequential specification of a FIFO queue. Dequeuing from an empty queue returns <c>empty</c>.</summary>
public sealed class QueueModel : ISequentialModel<ValueList, Request, string>
{
    /// <summary>The result of dequeuing from an empty queue.</summary>
    public const string Nothing = "empty";

    /// <inheritdoc/>
    public ValueList Initial => ValueList.Empty;

    /// <inheritdoc/>
    /// <exception cref="ArgumentOutOfRangeException">The model doesn't support the request.</exception>
    public string Apply(in ValueList state, in Request operation, out ValueList next)
    {
        next = state;
        switch (operation.Verb)
        {
            case Verb.Enqueue:
                next = new ValueList(state.Values.Add(operation.Value));
                return Request.Done;
            case Verb.Dequeue when state.Values.IsEmpty:
                return Nothing;
            case Verb.Dequeue:
                next = new ValueList(state.Values.RemoveAt(0));
                return state.Values[0];
            default:
                throw Request.Unsupported("queue", operation, "enqueue, dequeue");
        }
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in ValueList state) => state.Fingerprint;

    /// <inheritdoc/>
    public bool Explains(in Request operation, Operation<Request, string> seen)
    {
        if (seen.Input.Verb != Verb.Dequeue)
        {
            return false;
        }

        return operation.Verb == Verb.Dequeue
            || seen.End == OperationEnd.Unknown
            || string.Equals(seen.Result, operation.Value, StringComparison.Ordinal);
    }
}
