using System.Collections.Immutable;
using Interview.Playback.Runs;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Traces;

namespace Interview.Playback.Steering;

/// <summary>The enabled and disabled choices at a steered run's current step, and the messages in flight.</summary>
/// <remarks>Models have no notion of delay, so a delayed message is delivered after the others.</remarks>
public sealed class SteeringChoices
{
    private const int MaxStepsAhead = 60;

    private readonly SteeredRun _run;
    private readonly ScenarioPageUrl _url;
    private readonly ImmutableArray<int> _delayed;

    public SteeringChoices(SteeredRun run, ScenarioPageUrl address)
    {
        _run = run;
        _url = address;
        _delayed = [.. address.DelayedMessages.Where(message => message < run.Ends[run.Step])];
        var options = SortOptions(run.Now.Options, _delayed).ToArray();
        Flights = [.. ListInFlight(options)];
        Possible =
        [
            .. options.Select(CreateChoice),
            .. Flights.Select(flight => CreateDelayChoice(flight, options)).OfType<SteeringChoice>(),
        ];
        Refused = [.. run.Now.Disabled.Select(CreateChoice).Distinct()];
    }

    public ImmutableArray<SteeringChoice> Possible { get; }

    public ImmutableArray<SteeringChoice> Refused { get; }

    public ImmutableArray<InFlightMessage> Flights { get; }

    /// <summary>Continues a run without faults until it ends or violates an invariant.</summary>
    /// <param name="run">The run, which is left at its new last step.</param>
    /// <param name="delayed">The messages that go last.</param>
    internal static void ContinueWithoutFaults(IPlayback run, ImmutableArray<int> delayed)
    {
        var initialViolations = CountViolations();
        for (var step = 0; step < MaxStepsAhead && CountViolations() == initialViolations; step++)
        {
            var next = SortOptions(run.Options, delayed).FirstOrDefault(IsFaultFree);
            if (next is null)
            {
                return;
            }

            run.Choose(next.Choice);
        }

        int CountViolations() => run.Properties.Count(status => status.Standing == PropertyStanding.Broken);
    }

    private static bool IsFaultFree(PlayOption option) => GetKind(option) is SteeringChoiceKind.Deliver
        or SteeringChoiceKind.Step
        or SteeringChoiceKind.Restart
        or SteeringChoiceKind.Heal;

    /// <summary>Messages arrive in the order in which they were sent, and faults come last.</summary>
    private static IEnumerable<PlayOption> SortOptions(
        ImmutableArray<PlayOption> options, ImmutableArray<int> delayed) =>
        options.OrderByDescending(IsFaultFree)
            .ThenBy(option => GetDelayRank(option, delayed))
            .ThenBy(GetKind)
            .ThenBy(FindMessage);

    /// <summary>The position of an option's message among the delayed ones, or -1 if there is none.</summary>
    private static int GetDelayRank(PlayOption option, ImmutableArray<int> delayed) =>
        IsFaultFree(option) && FindMessage(option) is { } message ? delayed.IndexOf(message) : -1;

    private static int? FindMessage(PlayOption option) =>
        option.Event is { Kind: TraceEventKind.Receive or TraceEventKind.Drop } traceEvent ? traceEvent.Cause : null;

    private static SteeringChoiceKind GetKind(PlayOption option)
    {
        var kind = GetKind(option.Event?.Kind);
        return kind == SteeringChoiceKind.Step && option.LosesMessage ? SteeringChoiceKind.Drop : kind;
    }

    private static SteeringChoiceKind GetKind(TraceEventKind? kind) => kind switch
    {
        TraceEventKind.Receive => SteeringChoiceKind.Deliver,
        TraceEventKind.Drop => SteeringChoiceKind.Drop,
        TraceEventKind.Crash or TraceEventKind.Pause => SteeringChoiceKind.Crash,
        TraceEventKind.Restart or TraceEventKind.Resume => SteeringChoiceKind.Restart,
        TraceEventKind.Partition => SteeringChoiceKind.Cut,
        TraceEventKind.Heal => SteeringChoiceKind.Heal,
        _ => SteeringChoiceKind.Step,
    };

    private SteeringChoice CreateChoice(PlayOption option)
    {
        var name = _run.Names.FormatStep(option.Name);
        return new SteeringChoice(GetKind(option), name, GetNode(option.Lane))
        {
            Address = GetUrlAfter(option, _delayed),
            Message = FindMessage(option),
        };
    }

    private SteeringChoice CreateChoice(DisabledAction refused) =>
        new(GetKind(refused.Kind), _run.Names.FormatStep(refused.Name), GetNode(refused.Lane))
        {
            Refusal = _run.Names.Rewrite(refused.Reason),
        };

    private string? GetNode(int? lane) => lane is { } index ? _run.Trace.Lanes[index].Id : null;

    /// <summary>
    /// At an earlier step, the same choice continues along the run, and a different one branches off.
    /// </summary>
    private string GetUrlAfter(PlayOption option, ImmutableArray<int> delayed)
    {
        var step = _run.Step;
        var state = _url.State;
        var isAtEarlierStep = step < _run.Length;
        if (isAtEarlierStep && _run.Choices[step] == option.Choice)
        {
            return (_url with { State = state.WithChoices(_run.Choices, step + 1), DelayedMessages = delayed }).Url;
        }

        var url = isAtEarlierStep ? _url.WithRunInHistory() : _url;
        var nextState = state.WithChoices([.. _run.Choices[..step], option.Choice]);
        return (url with { State = nextState, DelayedMessages = delayed }).Url;
    }

    private SteeringChoice? CreateDelayChoice(InFlightMessage flight, PlayOption[] options)
    {
        var others = options.Where(option => IsFaultFree(option) && FindMessage(option) != flight.Message);
        var canBeDelivered = options.Any(
            option => GetKind(option) == SteeringChoiceKind.Deliver && FindMessage(option) == flight.Message);
        if (canBeDelivered && others.FirstOrDefault() is { } next)
        {
            return new SteeringChoice(SteeringChoiceKind.Delay, "Delay it", flight.To)
            {
                Address = GetUrlAfter(next, [.. _delayed.Remove(flight.Message), flight.Message]),
                Message = flight.Message,
            };
        }

        return null;
    }

    private IEnumerable<InFlightMessage> ListInFlight(PlayOption[] options)
    {
        var lanes = _run.Trace.Lanes;
        var past = _run.Trace.Events[.._run.Ends[_run.Step]];
        var ended = past.Where(traceEvent => traceEvent.Kind is TraceEventKind.Receive or TraceEventKind.Drop)
            .Select(traceEvent => traceEvent.Cause).ToHashSet();
        foreach (var (index, sent) in past.Index().Where(entry => entry.Item.Kind == TraceEventKind.Send))
        {
            var from = lanes[sent.Lane].Id;
            var canArrive = options.Any(option => FindMessage(option) == index);
            var isInFlight = canArrive || (!ended.Contains(index) && options.Length > 0);
            if (isInFlight && GetNode(sent.Message?.To) is { } to && to != from)
            {
                yield return new InFlightMessage(
                    index, from, to, sent.Message?.Label ?? "", sent.Text, _delayed.Contains(index));
            }
        }
    }
}
