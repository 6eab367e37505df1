using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Detection;
using Interview.Simulation.Kernel;
using Checks = Interview.Simulation.Formulas.Detection.HealthChecks;

namespace Interview.Simulation.Scenarios.HealthChecks;

/// <summary>A pool in which one server crashes right after a check. Requests to it fail immediately.</summary>
public sealed class HealthChecksModel
{
    private const int SecondsPerHour = 3600;
    private const int Trials = 20_000;

    /// <summary>Smaller shares are displayed as "less than" this value.</summary>
    private const double MinShareShown = 0.000_01;

    private readonly Fraction _objective;
    private readonly Explained<Fraction> _share;
    private readonly ServerChoice _choice;

    public HealthChecksModel(Settings settings)
    {
        Servers = settings.Whole(HealthChecksScenario.Servers);
        Rate = settings.Whole(HealthChecksScenario.Rate);
        Retries = settings.IsOn(HealthChecksScenario.Retry);
        IsPassive = settings.IsOn(HealthChecksScenario.Passive);
        _objective = Number.FromPercent(settings.Number(HealthChecksScenario.Objective));
        Checks = new Checks(
            settings.Whole(HealthChecksScenario.Interval), settings.Whole(HealthChecksScenario.Threshold));
        _choice = settings.Text(HealthChecksScenario.Policy) switch
        {
            HealthChecksScenario.RoundRobin => ServerChoice.RoundRobin,
            HealthChecksScenario.Random => ServerChoice.Random,
            _ => ServerChoice.TwoChoices,
        };
        _share = DeadServer.Share(Servers, _choice);
        var failedUntilActiveRemoval = Times(_share.Value, (long)Rate * Checks.LongestSeconds.Value);
        var threshold = Fraction.Of(Checks.Threshold, 1);

        // Passive checks remove the server when failures reach the threshold, unless active checks do first.
        StopsByRequests = IsPassive && threshold.ToDouble() < failedUntilActiveRemoval.ToDouble();
        if (StopsByRequests)
        {
            Failed = threshold;
            Detection = Divide(threshold, Times(_share.Value, Rate));
        }
        else
        {
            Failed = failedUntilActiveRemoval;
            Detection = Fraction.Of(Checks.LongestSeconds.Value, 1);
        }
    }

    public int Servers { get; }

    public int Rate { get; }

    public bool Retries { get; }

    public bool IsPassive { get; }

    public Checks Checks { get; }

    /// <summary>The share of requests that goes to the dead server.</summary>
    public Fraction DeadShare => _share.Value;

    public bool StopsByRequests { get; }

    /// <summary>Requests sent to the dead server.</summary>
    public Fraction Failed { get; }

    /// <summary>The seconds until the dead server stops receiving requests.</summary>
    public Fraction Detection { get; }

    public Fraction Visible => Retries ? Fraction.Of(0, 1) : Failed;

    public Fraction ErrorShare => Divide(Visible, Fraction.Of((long)Rate * SecondsPerHour, 1));

    public bool Holds =>
        ErrorShare.Numerator * _objective.Denominator <= _objective.Numerator * ErrorShare.Denominator;

    public string Reason => $"The dead server is sent {FormatCount(Failed, "request")} in the "
        + $"{Figure.Format(Detection)} s "
        + $"until it is removed. Clients see {FormatCount(Visible, "error")}, {ErrorShareText} of the "
        + $"{ProseNumber.Of((long)Rate * SecondsPerHour)} requests in the hour: {(Holds ? "within" : "more than")} "
        + $"the {Percent(_objective)} allowed.";

    private string ErrorShareText => ErrorShare.ToDouble() is > 0 and < MinShareShown
        ? Percent(ErrorShare)
        : ProseNumber.RoundedPercent(ErrorShare.ToDouble(), _objective.ToDouble());

    /// <summary>Formats a count with its noun, such as <c>6,000 requests</c>.</summary>
    internal static string FormatCount(Fraction number, string noun) =>
        number.ToDouble() is > 0 and < 1
            ? $"less than one {noun}"
            : ProseNumber.Count(ProseNumber.Of(number.ToDouble(), 0), noun);

    internal void AddFacts(RunBuilder run, ulong seed)
    {
        var mean = Checks.MeanSeconds;
        run.Fact(
            HealthChecksScenario.Share,
            new FractionValue(_share.Value),
            _share.Steps,
            DeadServer.Sample(Servers, _choice, Trials, new Xoshiro256(seed)));
        var failures = FailuresStep();
        run.Fact(HealthChecksScenario.Detection, Number.ToFactValue(Detection, 3), DetectionSteps());
        run.Fact(HealthChecksScenario.MeanDetection, Number.ToFactValue(mean.Value, 1), mean.Steps);
        run.Fact(
            HealthChecksScenario.Failed, Number.ToFactValue(Failed, 2), [.. Checks.LongestSeconds.Steps, failures]);
        var perSecond = Times(_share.Value, Rate);
        var average = Fraction.Of(
            perSecond.Numerator * mean.Value.Numerator, perSecond.Denominator * mean.Value.Denominator);
        var averageStep = new FormulaStep(
            "Its share of the requests until then.",
            $"{Rate} x {_share.Value} x {Figure.Format(mean.Value)} s = {Figure.Format(average)}");
        run.Fact(HealthChecksScenario.FailedOnAverage, Number.ToFactValue(average, 2), [.. mean.Steps, averageStep]);
        AddErrorFacts(run);
    }

    private FormulaStep FailuresStep()
    {
        if (StopsByRequests)
        {
            return new FormulaStep("Failed requests count as failed checks.", $"threshold = {Checks.Threshold}");
        }

        return new FormulaStep(
            "Its share of the requests until then.",
            $"{Rate} x {_share.Value} x {Checks.LongestSeconds.Value} s = {Figure.Format(Failed)}");
    }

    private ImmutableArray<FormulaStep> DetectionSteps()
    {
        if (!StopsByRequests)
        {
            return Checks.LongestSeconds.Steps;
        }

        return [FailuresStep(), new("Enough requests reach it.", $"{Checks.Threshold} / ({Rate} x {_share.Value}) s")];
    }

    private void AddErrorFacts(RunBuilder run)
    {
        run.Fact(
            HealthChecksScenario.Visible,
            Number.ToFactValue(Visible, 2),
            Retries
                ? new FormulaStep("Every failed request succeeds on a healthy server.", "0")
                : new FormulaStep("Every failed request is an error.", Figure.Format(Visible)));
        run.Fact(
            HealthChecksScenario.ErrorShare,
            new DecimalValue(ErrorShare.ToDouble(), 6),
            new FormulaStep("As a share of one hour's requests.", $"{Figure.Format(Visible)} / ({Rate} x 3600) = "
                + $"{Percent(ErrorShare)}"));
        run.Verdict(HealthChecksScenario.WithinObjective, Holds, Reason);
    }

    private static string Percent(Fraction share) => share.ToDouble() is > 0 and < MinShareShown
        ? $"less than {ProseNumber.Percent(MinShareShown, 4)}"
        : ProseNumber.Percent(share.ToDouble(), 4);

    private static Fraction Times(Fraction share, long factor) =>
        Fraction.Of(share.Numerator * factor, share.Denominator);

    private static Fraction Divide(Fraction dividend, Fraction divisor) =>
        Fraction.Of(dividend.Numerator * divisor.Denominator, dividend.Denominator * divisor.Numerator);
}
