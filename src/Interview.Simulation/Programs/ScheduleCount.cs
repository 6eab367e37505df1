using System.Collections.Immutable;
using System.Numerics;
using System.Text.Json.Serialization;

namespace Interview.Simulation.Programs;

/// <summary>The result of counting a program's runs, which can be incomplete.</summary>
/// <param name="Space">The counts, or null if the count ended before every state was visited.</param>
/// <param name="States">How many states were visited.</param>
public sealed record ScheduleCount(ScheduleSpace? Space, int States);

/// <summary>The number of runs that end with a given value.</summary>
/// <param name="Value">The value.</param>
/// <param name="Count">The number of runs.</param>
public readonly record struct OutcomeCount(
    long Value,
    [property: JsonConverter(typeof(BigIntegerJsonConverter))] BigInteger Count);

/// <summary>One turn of a replayed schedule, with counts of its passing and failing continuations.</summary>
/// <param name="Turn">Whose turn it was.</param>
/// <param name="Happenings">The events that the turn caused, including in unblocked threads.</param>
/// <param name="State">The state after it.</param>
/// <param name="StillRight">The number of continuations that satisfy the postcondition.</param>
/// <param name="StillWrong">The number of continuations that violate the postcondition.</param>
public sealed record JudgedTurn(
    Turn Turn,
    ImmutableArray<Happening> Happenings,
    ProgramState State,
    [property: JsonConverter(typeof(BigIntegerJsonConverter))] BigInteger StillRight,
    [property: JsonConverter(typeof(BigIntegerJsonConverter))] BigInteger StillWrong);
