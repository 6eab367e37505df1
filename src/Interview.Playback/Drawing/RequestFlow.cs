namespace Interview.Playback.Drawing;

/// <summary>One kind of traffic on one route.</summary>
/// <param name="Rate">The requests per second in a stream.</param>
/// <param name="Calls">The number of calls, if they're drawn one by one instead.</param>
internal sealed record RequestFlow(FlowRoute Kind, FlowMark Look, double Rate, string? Text = null, int? Calls = null)
{
    public static RequestFlow CreateStream(FlowRoute route, FlowMark mark, double rate, string label) =>
        new(route, mark, rate, $"{Prose.FormatNumber(rate)}/s {label}".TrimEnd());

    public static RequestFlow CreateCalls(FlowRoute route, FlowMark mark, string? text, int count = 1) =>
        new(route, mark, 0, text, count);
}

internal enum FlowRoute
{
    ClientsToGate,
    GateToServer,
    GateToBranch,
    GateToClients,
    ServerToGate,
    ServerToClients,

    /// <summary>Turns around at the gate, back to the clients.</summary>
    TurnBack,

    /// <summary>Turns around at the gate, back to the server.</summary>
    RetryLoop,
}

internal enum FlowMark
{
    Call,
    Retry,
    Token,
    Answer,
    Stale,
    Failure,
    Rejection,
}
