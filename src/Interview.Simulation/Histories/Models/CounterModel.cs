using System.Globalization;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Histories.Models;

/// <summary>The sequential specification of an integer counter that starts at 0.</summary>
public sealed class CounterModel : ISequentialModel<long, Request, string>
{
    /// <inheritdoc/>
    public long Initial => 0;

    /// <inheritdoc/>
    /// <exception cref="ArgumentOutOfRangeException">The model doesn't support the request.</exception>
    public string Apply(in long state, in Request operation, out long next)
    {
        next = state;
        switch (operation.Verb)
        {
            case Verb.Read:
                return state.ToString(CultureInfo.InvariantCulture);
            case Verb.Add when long.TryParse(
                operation.Value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var added):
                next = unchecked(state + added);
                return Request.Done;
            default:
                throw Request.Unsupported("counter", operation, "read, add a whole number");
        }
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in long state) => new Fingerprint().Add(state).Value;

    /// <inheritdoc/>
    public bool Explains(in Request operation, Operation<Request, string> seen) =>
        seen is { Input.Verb: Verb.Read, End: OperationEnd.Returned };

    /// <inheritdoc/>
    public bool ChangesNothing(in Request operation, string result) => operation.Verb == Verb.Read;
}
