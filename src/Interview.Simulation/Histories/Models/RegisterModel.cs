using Interview.Simulation.Histories.Cores;

namespace Interview.Simulation.Histories.Models;

/// <summary>The sequential specification of a register with read, write, and compare-and-set.</summary>
/// <param name="initial">The value before the first write.</param>
public sealed class RegisterModel(string initial = "0")
    : ISequentialModel<string, Request, string>, IKnowsContradictions<Request, string>
{
    /// <inheritdoc/>
    public string Initial => initial;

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
            case Verb.CompareAndSet when string.Equals(state, operation.Expected, StringComparison.Ordinal):
                next = operation.Value;
                return "yes";
            case Verb.CompareAndSet:
                return "no";
            default:
                throw Request.Unsupported("register", operation, "read, write, cas");
        }
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in string state) => Kernel.Fingerprint.Of(state);

    /// <inheritdoc/>
    public bool Explains(in Request operation, Operation<Request, string> seen) => seen.Input.Verb switch
    {
        Verb.Read => seen.End == OperationEnd.Returned
            && string.Equals(seen.Result, operation.Value, StringComparison.Ordinal),

        // A compare-and-set's result depends on the register's value, which any write may have set.
        Verb.CompareAndSet => true,
        _ => false,
    };

    /// <inheritdoc/>
    public bool ChangesNothing(in Request operation, string result) =>
        operation.Verb == Verb.Read
        || (operation.Verb == Verb.CompareAndSet && string.Equals(result, "no", StringComparison.Ordinal));

    /// <inheritdoc/>
    IllegalCore? IKnowsContradictions<Request, string>.CoreNear(
        Operation<Request, string>[] operations, int blocking, StateBudget budget) =>
        RegisterCore.FindNear(initial, operations, blocking, budget);
}
