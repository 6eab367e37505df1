using System.Globalization;
using Interview.Simulation.Clusters.Protocols.Saga;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Saga;

/// <summary>Two timed runs of a saga: one in which every compensation succeeds, and the worst case.</summary>
internal sealed class SagaRuns
{
    private const long LatencyMicroseconds = 5_000;
    private const long ReaderReadsAtMicroseconds = 2 * LatencyMicroseconds;
    private const int NoFailingStep = 0;
    private const int Orchestrator = 0;
    private const long EndMicroseconds = 1_000_000;
    private const int MaxShown = 5;
    private const int StepsShownAtEachEnd = 2;

    private readonly SagaOptions _options;
    private readonly Trace _trace;

    public SagaRuns(Settings settings, ulong seed)
    {
        _options = ReadOptions(settings);
        var bestCase = Run(_options with { FailureChance = 0 }, seed);
        SagaProcess[] bestCaseEnd = [.. bestCase.States];
        Forward = bestCaseEnd.OfType<SagaService>().Count(service => service.Effect != SagaEffect.Nothing);
        Compensations = bestCaseEnd.OfType<SagaService>().Count(service => service.Effect == SagaEffect.Undone);
        IsMisled = SagaPromises.IsMisled(bestCaseEnd);
        IsPastPivot = !SagaPromises.IsClean(bestCaseEnd);

        // In the worst run the first compensation fails once, whatever the chance of that is.
        var worst = bestCase;
        if (Compensations > 0 && _options.FailureChance > 0)
        {
            var failsOnce = _options with
            {
                FailureChance = 1,
                MaxFailures = 1,
                StubbornStep = _options.FailingStep - 1,
            };
            worst = Run(failsOnce, seed);
        }

        SagaProcess[] worstCaseEnd = [.. worst.States];
        IsClean = SagaPromises.IsClean(worstCaseEnd);
        Outcome = ((SagaOrchestrator)worstCaseEnd[Orchestrator]).Stage switch
        {
            SagaStage.Done => SagaScenario.AllDone,
            SagaStage.Compensated => SagaScenario.AllCompensated,
            _ => SagaScenario.HalfCompensated,
        };
        _trace = worst.Trace()!;
    }

    /// <summary>How many steps commit.</summary>
    public int Forward { get; }

    /// <summary>How many compensations commit if every one succeeds in the end.</summary>
    public int Compensations { get; }

    /// <summary>Whether the reader acts on a change that's later undone, if no compensation fails.</summary>
    public bool IsMisled { get; }

    /// <summary>Whether the saga fails after a step that has no compensation.</summary>
    public bool IsPastPivot { get; }

    /// <summary>Whether even the worst run ends fully committed or fully compensated.</summary>
    public bool IsClean { get; }

    /// <summary>How the worst run ends.</summary>
    public string Outcome { get; }

    /// <summary>A phrase that counts a failed saga's uncompensated steps, such as <c>2 steps stay</c>.</summary>
    private string InForce => $"{ProseNumber.Count(Compensations, "step")} {(Compensations == 1 ? "stays" : "stay")}";

    public static SagaOptions ReadOptions(Settings settings) => new(settings.Whole(SagaScenario.Steps))
    {
        FailingStep = settings.Whole(SagaScenario.Failing),
        Pivot = settings.Whole(SagaScenario.Pivot),
        FailureChance = (double)settings.Number(SagaScenario.FailureRate),
        Retries = settings.IsOn(SagaScenario.Retry),
        PendingStates = settings.IsOn(SagaScenario.Pending),
        HasReader = settings.IsOn(SagaScenario.Reader),
        ReadMicroseconds = ReaderReadsAtMicroseconds,
    };

    /// <summary>Says why a failed saga can't end cleanly.</summary>
    public string DescribeLeftovers() => IsPastPivot
        ? InvariantText.Text($"Step {_options.Pivot} can't be undone, and step {_options.FailingStep} fails after it.")
        : $"A failed compensation isn't retried: up to {InForce} in effect.";

    /// <summary>Returns the worst run's trace, omitting the middle steps of a long saga.</summary>
    public Trace Trace() => TraceExcerpt.Build(_trace, IsShown, FindViolation());

    private bool IsShown(TraceEvent traceEvent, TraceEvent? arrival)
    {
        if (IsInOmittedStep(traceEvent) || IsInOmittedStep(arrival))
        {
            return false;
        }

        var isAfterStart = traceEvent.AtMicroseconds > 0;
        return traceEvent.Kind switch
        {
            TraceEventKind.Timer => !traceEvent.Changes.IsEmpty,
            TraceEventKind.Local => isAfterStart,
            _ => true,
        };
    }

    private bool IsInOmittedStep(TraceEvent? traceEvent)
    {
        var lastStep = _options.FailingStep == NoFailingStep ? _options.Steps : _options.FailingStep;
        if (traceEvent is null || lastStep <= MaxShown)
        {
            return false;
        }

        return traceEvent.Lane > StepsShownAtEachEnd && traceEvent.Lane <= lastStep - StepsShownAtEachEnd;
    }

    private (long AtMicroseconds, int Lane, string Text)? FindViolation()
    {
        if (IsPastPivot)
        {
            return (EndMicroseconds, Orchestrator, DescribeLeftovers());
        }

        if (!IsClean)
        {
            var text = string.Create(
                CultureInfo.InvariantCulture,
                $"The compensation of step {_options.FailingStep - 1} isn't retried: "
                + $"{InForce} in effect, although the saga has failed.");
            return (EndMicroseconds, Orchestrator, text);
        }

        if (IsMisled)
        {
            var readerLane = _options.Steps + 1;
            return (EndMicroseconds, readerLane, "The reader acted on the result of step 1, which was then undone.");
        }

        return null;
    }

    private static TimedRun<SagaProcess, SagaMessage> Run(SagaOptions options, ulong seed)
    {
        var run = new TimedRun<SagaProcess, SagaMessage>(
            new SagaNode(options),
            new TimedOptions(options.Processes) { Latency = new ConstantLatency(LatencyMicroseconds) },
            seed,
            TimedRecordings.Trace);
        run.RunUntil(EndMicroseconds);
        return run;
    }
}
