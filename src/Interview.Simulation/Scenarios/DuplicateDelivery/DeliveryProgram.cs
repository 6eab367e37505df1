using Interview.Simulation.Formulas;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.DuplicateDelivery;

/// <summary>The same message delivered twice to one kind of consumer.</summary>
/// <remarks>
/// If the first delivery crashes, exactly one redelivery follows, and it runs alone. A crash rolls back an open
/// transaction, but doesn't undo external effects.
/// </remarks>
internal sealed class DeliveryProgram
{
    public const string Effect = "effect";

    private const int Deliveries = 2;

    private readonly string _declarations;
    private readonly string[] _steps;

    public DeliveryProgram(string consumer, bool hasDownstreamKey)
    {
        _declarations = consumer == DuplicateDeliveryScenario.External
            ? $"shared mark = 0\ncounter {Effect}\npromise {Effect} = 1"
            : $"shared mark = 0\nshared {Effect} = 0\npromise {Effect} = 1";
        const string check = "read mark -> seen; require seen = 0";
        const string insert = "begin read-committed; update mark = 1 when mark = 0";
        const string apply = "update effect = effect + 1";
        _steps = consumer switch
        {
            DuplicateDeliveryScenario.MarkFirst => [check, "write mark = 1", apply],
            DuplicateDeliveryScenario.InsertFirst => [insert, $"{apply}; commit"],
            DuplicateDeliveryScenario.External =>
                [insert, hasDownstreamKey ? "count effect once" : "count effect", "commit"],
            _ => [check, apply, "write mark = 1"],
        };
    }

    public int Steps => _steps.Length;

    /// <summary>Creates a system in which the steps of both deliveries interleave in any order.</summary>
    public ProgramSystem Concurrent() => CreateSystem(_ => string.Join('\n', _steps));

    /// <summary>Runs the deliveries in sequence. The first crashes after the given number of steps, if any.</summary>
    public ProgramRun InSequence(int? crashAfter)
    {
        var stepsOfFirst = Math.Min(crashAfter ?? Steps, Steps);
        var first = string.Join('\n', _steps.Take(stepsOfFirst));
        if (crashAfter is not null)
        {
            first += "; crash";
        }

        var system = CreateSystem(delivery => delivery == 0 ? first : string.Join('\n', _steps));
        return ProgramRun.Of(
            system,
            [.. Enumerable.Repeat(new Turn(0), stepsOfFirst), .. Enumerable.Repeat(new Turn(1), Steps)]);
    }

    /// <summary>Creates a system of two non-overlapping deliveries, one of which may crash partway.</summary>
    public ProgramSystem OneByOne(int? crashAfter) => new(ProgramText.Parse(
        $"mutex turn\n{_declarations}", Deliveries, delivery => GetLockedSteps(delivery, crashAfter)))
    {
        DescribeStatement = Describe,
    };

    /// <summary>Returns the number of times the effect has been applied.</summary>
    /// <remarks>An external effect is the only counter. Any other effect is the second shared variable.</remarks>
    public static long Effects(ProgramState state) =>
        state.Counters.Count > 0 ? state.Counters[0] : state.Values[1];

    private string GetLockedSteps(int delivery, int? crashAfter)
    {
        if (delivery == 0 && crashAfter is { } count)
        {
            return $"lock turn\n{string.Join('\n', _steps.Take(count))}; crash";
        }

        return $"lock turn\n{string.Join('\n', _steps)}\nunlock turn";
    }

    private ProgramSystem CreateSystem(Func<int, string> steps) => new(
        ProgramText.Parse(_declarations, Deliveries, steps),
        broken: state =>
            $"One message was delivered twice, and its effect was applied {ProseNumber.Times(Effects(state))}.")
    {
        DescribeStatement = Describe,
    };

    private static string? Describe(ExecutedStatement executed) => executed.Statement switch
    {
        Acquire => "takes the message",
        Release => "releases the message",
        CountOnce when Effects(executed.Before) > 0 => "sends a duplicate request, which is ignored",
        Count or CountOnce => "triggers a refund",
        _ => null,
    };
}
