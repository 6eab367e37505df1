using Interview.Simulation.Kernel;

namespace Interview.Simulation.Histories.Cores;

/// <summary>A register model that accounts for writes omitted from a history.</summary>
/// <param name="initial">The value before the first write.</param>
/// <remarks>
/// An omitted write can take effect zero or more times between its call and return. This allows every order of the full
/// history, so a violation here is a real one. Applying an operation returns whether its recorded result is possible.
/// </remarks>
internal sealed class SharedRegister(string initial)
    : ISequentialModel<SharedRegister.Known, SharedRegister.Access, bool>
{
    public Known Initial => new(initial, long.MinValue);

    public bool Apply(in Known state, in Access operation, out Known next)
    {
        var call = operation.Operation;
        var canUseOmittedWrite = operation.HelpedUntil >= state.Since;
        if (IsFailedCompareAndSet(call))
        {
            next = state;
            return canUseOmittedWrite || state.Value != call.Input.Expected;
        }

        var isRead = call.Input.Verb == Verb.Read;
        var requiredValue = isRead ? call.Result : call.Input.Expected;
        var fits = call.Input.Verb == Verb.Write || canUseOmittedWrite || state.Value == requiredValue;
        if (!fits)
        {
            next = state;
            return false;
        }

        var valueAfter = isRead ? call.Result! : call.Input.Value;
        next = new(valueAfter, Math.Max(state.Since, call.Call));
        return true;
    }

    public ulong Fingerprint(in Known state) =>
        new Fingerprint().Add(state.Value).Add(state.Since).Value;

    public bool ChangesNothing(in Access operation, bool result) => IsFailedCompareAndSet(operation.Operation);

    private static bool IsFailedCompareAndSet(Operation<Request, string> call) =>
        call is { Input.Verb: Verb.CompareAndSet, Result: "no" };

    /// <summary>The last value read or written, and a lower bound on when that happened.</summary>
    internal readonly record struct Known(string Value, long Since);

    /// <summary>An operation retained in the candidate set.</summary>
    /// <param name="HelpedUntil">
    /// The latest time at which an omitted write can supply the required value, or null.
    /// </param>
    internal sealed record Access(Operation<Request, string> Operation, long? HelpedUntil);
}
