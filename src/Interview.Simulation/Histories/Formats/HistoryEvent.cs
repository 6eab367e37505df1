namespace Interview.Simulation.Histories.Formats;

/// <summary>An invocation or completion event in a Jepsen history.</summary>
/// <param name="Process">A client's number, or a fault injector's name.</param>
/// <param name="Type"><c>:invoke</c>, <c>:ok</c>, <c>:fail</c> or <c>:info</c>.</param>
/// <param name="Function">The function, such as <c>:read</c>.</param>
/// <param name="Key">The object's name, if given separately from the value.</param>
/// <param name="At">The zero-based starting position in the text.</param>
internal sealed record HistoryEvent(
    string Process, string Type, string Function, string? Key, EdnValue Value, int At)
{
    /// <summary>The valid event types.</summary>
    public static readonly string[] Types = [":invoke", ":ok", ":fail", ":info"];

    /// <summary>Whether the event comes from a client.</summary>
    public bool IsOfClient => Process.Length > 0 && Process.All(char.IsAsciiDigit);
}
