using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Playback.Runs;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Traces;

namespace Interview.Playback.Steering;

/// <summary>The enabled and disabled choices at a steered run's current step, and the messages in flight.</summary>
/// <remarks>Models have no notion of delay, so a delayed message is delivered after the others.</remarks>
internal sealed partial class SteeringChoices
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
    public static void ContinueWithoutFaults(IPlayback run, ImmutableArray<int> delayed)
    {
        var broken = CountViolations();
        for (var step = 0; step < MaxStepsAhead && CountViolations() == broken; step++)
        {
            if (SortOptions(run.Options, delayed).FirstOrDefault(IsFaultFree) is not { } next)
            {
                return;
            }

            run.Choose(next.Choice);
        }

        int CountViolations() => run.Properties.Count(status => status.Standing == PropertyStanding.Broken);
    }

    private static bool IsFaultFree(PlayOption option) => GetKind(option) < SteeringChoiceKind.Crash;

    /// <summary>Messages arrive in the order in which they were sent, and faults come last.</summary>
    private static IEnumerable<PlayOption> SortOptions(
        ImmutableArray<PlayOption> options, ImmutableArray<int> delayed) =>
        options.OrderBy(option => !IsFaultFree(option))
            .ThenBy(option => IsFaultFree(option) ? delayed.IndexOf(FindMessage(option) ?? -1) : -1)
            .ThenBy(GetKind)
            .ThenBy(FindMessage);

    private static int? FindMessage(PlayOption option) =>
        option.Event is { Kind: TraceEventKind.Receive or TraceEventKind.Drop } happened ? happened.Cause : null;

    private static SteeringChoiceKind GetKind(PlayOption option) => option.Event?.Kind switch
    {
        TraceEventKind.Receive => SteeringChoiceKind.Deliver,
        TraceEventKind.Drop => SteeringChoiceKind.Drop,
        TraceEventKind.Crash or TraceEventKind.Pause => SteeringChoiceKind.Crash,
        TraceEventKind.Restart or TraceEventKind.Resume => SteeringChoiceKind.Restart,
        TraceEventKind.Partition => SteeringChoiceKind.Cut,
        TraceEventKind.Heal => SteeringChoiceKind.Heal,
        _ => option.Name.EndsWith(" is lost", StringComparison.Ordinal)
            ? SteeringChoiceKind.Drop
            : SteeringChoiceKind.Step,
    };

    private SteeringChoice CreateChoice(PlayOption option)
    {
        var name = _run.Names.FormatStep(option.Name);
        var node = option.Event is { } first ? _run.Trace.Lanes[first.Lane].Id : FindNode(name);
        return new SteeringChoice(GetKind(option), name, node)
        {
            Address = GetUrlAfter(option, _delayed),
            Message = FindMessage(option),
        };
    }

    private SteeringChoice CreateChoice(DisabledAction refused)
    {
        var name = _run.Names.FormatStep(refused.Name);
        var kind = FaultRegex().Match(name).Groups.Values.Skip(1).FirstOrDefault(group => group.Success)?.Name;
        return new SteeringChoice(
            kind is null ? SteeringChoiceKind.Step : Enum.Parse<SteeringChoiceKind>(kind), name, FindNode(name))
        {
            Refusal = _run.Names.Rewrite(refused.Reason),
        };
    }

    private string? FindNode(string text, int? except = null) => _run.Trace.Lanes
        .Where((_, lane) => lane != except)
        .Select(lane => (lane.Id, Found: Regex.Match(
            text,
            $@"\b{Regex.Escape(lane.Id)}\b",
            lane.Id.Length > 2 ? RegexOptions.IgnoreCase : RegexOptions.None,
            TimeSpan.FromSeconds(1))))
        .Where(entry => entry.Found.Success)
        .OrderBy(entry => entry.Found.Index)
        .Select(entry => entry.Id)
        .FirstOrDefault();

    /// <summary>
    /// At an earlier step, the same choice continues along the run, and a different one branches off.
    /// </summary>
    private string GetUrlAfter(PlayOption option, ImmutableArray<int> delayed)
    {
        var step = _run.Step;
        var state = _url.State;
        var next = step < _run.Length && _run.Choices[step] == option.Choice
            ? _url with { State = state.WithChoices(_run.Choices, step + 1) }
            : (step < _run.Length ? _url.WithRunInHistory() : _url) with
            {
                State = state.WithChoices([.. _run.Choices[..step], option.Choice]),
            };
        return (next with { DelayedMessages = delayed }).Url;
    }

    private SteeringChoice? CreateDelayChoice(InFlightMessage flight, PlayOption[] options)
    {
        var others = options.Where(option => IsFaultFree(option) && FindMessage(option) != flight.Message);
        var waits = options.Any(
            option => GetKind(option) == SteeringChoiceKind.Deliver && FindMessage(option) == flight.Message);
        if (waits && others.FirstOrDefault() is { } next)
        {
            return new SteeringChoice(SteeringChoiceKind.Delay, "Delay it", flight.To)
            {
                Address = GetUrlAfter(next, [.. _delayed.Remove(flight.Message), flight.Message]),
                Message = flight.Message,
            };
        }

        return null;
    }

    /// <summary>
    /// A trace records a message's receiver only on arrival. Until then, it comes from a choice or its text.
    /// </summary>
    private IEnumerable<InFlightMessage> ListInFlight(PlayOption[] options)
    {
        var lanes = _run.Trace.Lanes;
        var past = _run.Trace.Events[.._run.Ends[_run.Step]];
        var ended = past.Where(traceEvent => traceEvent.Kind is TraceEventKind.Receive or TraceEventKind.Drop)
            .Select(traceEvent => traceEvent.Cause).ToHashSet();
        foreach (var (index, sent) in past.Index().Where(entry => entry.Item.Kind == TraceEventKind.Send))
        {
            var to = options.FirstOrDefault(option => FindMessage(option) == index)?.Event is { } arrival
                ? lanes[arrival.Lane].Id
                : ended.Contains(index) || options.Length == 0 ? null : FindNode(sent.Text, except: sent.Lane);
            if (to is not null && to != lanes[sent.Lane].Id)
            {
                var from = lanes[sent.Lane].Id;
                yield return new InFlightMessage(
                    index, from, to, SteeredStepText.GetLabel(sent), sent.Text, _delayed.Contains(index));
            }
        }
    }

    [GeneratedRegex(
        @"(?<Drop>\bis lost)|(?<Crash>\b(?:crashes|dies|fails|is paused))|(?<Cut>\b(?:is cut|splits))"
        + @"|(?<Restart>\b(?:restarts|is back|starts again))",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex FaultRegex();
}
