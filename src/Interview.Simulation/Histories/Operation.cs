namespace Interview.Simulation.Histories;

/// <summary>One operation of a client, as the client saw it.</summary>
/// <typeparam name="TOperation">The request type.</typeparam>
/// <typeparam name="TResult">The result type.</typeparam>
/// <remarks>
/// An operation takes effect at one moment between its call and its return. One whose outcome is unknown (the client
/// gave up, or the history ends) takes effect at some moment after its call, or never.
/// </remarks>
public sealed record Operation<TOperation, TResult>
{
    internal Operation(
        string client, long call, long? end, TOperation input, OperationEnd outcome, TResult? result)
    {
        Client = client;
        Call = call;
        Return = end;
        Input = input;
        End = outcome;
        Result = result;
    }

    /// <summary>The name of the calling client.</summary>
    public string Client { get; }

    /// <summary>The invocation time, in any unit that is consistent across the history.</summary>
    public long Call { get; }

    /// <summary>The completion time, no earlier than the call, or null if no response arrived.</summary>
    public long? Return { get; }

    /// <summary>The client's request.</summary>
    public TOperation Input { get; }

    /// <summary>Whether the operation returned, failed, or has an unknown outcome.</summary>
    public OperationEnd End { get; }

    /// <summary>The operation's result, or the default value if it didn't return successfully.</summary>
    public TResult? Result { get; }

    /// <summary>Returns a copy with unknown timing and outcome.</summary>
    internal Operation<TOperation, TResult> AsUnrecorded(int number) =>
        new($"{Client} ({number})", long.MinValue, null, Input, OperationEnd.Unknown, default);
}

/// <summary>How an operation ended, as far as its client knows.</summary>
public enum OperationEnd
{
    /// <summary>The operation took effect and returned a result.</summary>
    Returned,

    /// <summary>The operation may or may not have taken effect.</summary>
    Unknown,

    /// <summary>The operation definitely had no effect, so checkers ignore it.</summary>
    Failed,
}

/// <summary>Creates operations for a history.</summary>
internal static class Operation
{
    /// <summary>Creates an operation that completed with a result.</summary>
    /// <param name="client">The name of the calling client.</param>
    /// <param name="call">The invocation time.</param>
    /// <param name="end">The completion time; no earlier than the call.</param>
    /// <param name="input">The client's request.</param>
    /// <param name="result">The operation's result.</param>
    /// <typeparam name="TOperation">The request type.</typeparam>
    /// <typeparam name="TResult">The result type.</typeparam>
    /// <exception cref="ArgumentOutOfRangeException">The end time is earlier than the call.</exception>
    public static Operation<TOperation, TResult> Returned<TOperation, TResult>(
        string client, long call, long end, TOperation input, TResult result) =>
        new(client, call, NotBefore(call, end), input, OperationEnd.Returned, result);

    /// <summary>
    /// Creates an indeterminate operation, which may have taken effect any time after its call, or never.
    /// </summary>
    /// <param name="client">The name of the calling client.</param>
    /// <param name="call">The invocation time.</param>
    /// <param name="input">The client's request.</param>
    /// <typeparam name="TOperation">The request type.</typeparam>
    /// <typeparam name="TResult">The result type.</typeparam>
    public static Operation<TOperation, TResult> Unknown<TOperation, TResult>(
        string client, long call, TOperation input) =>
        new(client, call, null, input, OperationEnd.Unknown, default);

    /// <summary>Creates an operation that definitely had no effect, such as a failed read.</summary>
    /// <param name="client">The name of the calling client.</param>
    /// <param name="call">The invocation time.</param>
    /// <param name="end">When the client learned of the failure; not before the call.</param>
    /// <param name="input">The client's request.</param>
    /// <typeparam name="TOperation">The request type.</typeparam>
    /// <typeparam name="TResult">The result type.</typeparam>
    /// <exception cref="ArgumentOutOfRangeException">The end time is earlier than the call.</exception>
    public static Operation<TOperation, TResult> Failed<TOperation, TResult>(
        string client, long call, long end, TOperation input) =>
        new(client, call, NotBefore(call, end), input, OperationEnd.Failed, default);

    private static long NotBefore(long call, long end)
    {
        if (end < call)
        {
            throw new ArgumentOutOfRangeException(nameof(end), end, $"Must be at least {call}, the time of the call.");
        }

        return end;
    }
}
