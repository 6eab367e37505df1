using System.Collections.Immutable;
using Interview.Simulation.Formulas.Resilience;

namespace Interview.Simulation.Scenarios.RetryStorm;

/// <summary>A scenario in which retries sustain an overload after its original cause is gone.</summary>
internal sealed class RetryStormScenario : IScenario
{
    internal const string Load = "load";
    internal const string Attempts = "attempts";
    internal const string Budget = "budget";
    internal const string Layers = "layers";
    internal const string Shedding = "shedding";
    internal const string Failure = "failure";
    internal const string Backoff = "backoff";

    internal const string NoBudget = "none";
    internal const string TenPercent = "10-percent";

    internal const string GoodputAtEnd = "goodput-at-end";
    internal const string TotalSuccesses = "total-successes";
    internal const string Offered = "offered";
    internal const string Recovers = "recovers";
    internal const string Amplification = "amplification";
    internal const string MeanAttempts = "mean-attempts";

    internal const string Returns = "goodput-returns";

    /// <inheritdoc/>
    public string Id => "retry-storm";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "The slowdown is over. Is the outage?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Load, "Base load", "Requests in each step, without retries.", "requests", 10, 99, 80),
        new WholeNumber(
            Attempts,
            "Attempts",
            "The maximum attempts per request at each layer that retries, including the first.",
            "attempts",
            1,
            5,
            2),
        new OneOf(
            Budget, "Retry budget", "A cap on the retries of each layer, as a share of the requests that it gets.",
            [NoBudget, TenPercent]),
        new WholeNumber(
            Layers, "Layers that retry", "How many services in the call chain retry independently.", "layers", 1, 5, 1),
        new Switch(
            Shedding,
            "Load shedding",
            "The server handles what it can and rejects the rest at no cost. Without shedding, an overloaded server "
            + "finishes nothing in time.",
            false),
        new WholeNumber(
            Failure,
            "Failing attempts",
            "The failure rate per attempt. It's only used to compute the mean number of attempts, not in the run.",
            "%",
            0,
            100,
            50),
        new Switch(
            Backoff, "Exponential backoff with jitter",
            "The first retry waits a random 1 to 2 steps, the second 1 to 4, and so on.", false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(Returns, "Once capacity recovers, goodput returns to the base load.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Give retries a budget of 10%",
            "Retries then add at most a tenth to the load, however many requests fail, so the load falls below the "
            + "capacity when the dip ends. In a brief outage, some requests fail that a retry would have saved. At a "
            + "load of more than 90 even that tenth is too much.",
            "budget=10-percent"),
        new(
            "Shed excess load",
            "A server that rejects requests cheaply keeps serving up to its capacity, so those requests need no "
            + "retry and the load falls. It has to decide early which requests to reject.",
            "shedding=on"),
        new(
            "Lower the load",
            "If load x attempts fits within capacity, the storm dies out by itself. Ending the dip is not enough: "
            + "that is what makes the state metastable. You turn users away until the storm is over.",
            "load=40"),
        new(
            "Do not retry",
            "One attempt per request cannot multiply the load. But every lost message becomes an error for the "
            + "user. Retry in one layer at most.",
            "attempts=1"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(GoodputAtEnd, "Goodput at the end", "Requests answered in the last step, step 59.", "requests"),
        new(TotalSuccesses, "Total successes", "Requests answered in steps 0 to 59.", "requests"),
        new(
            Offered,
            "Offered load in the storm",
            "Calls in the step after requests failed, including retries.",
            "calls"),
        new(Recovers, "Recovers", "Whether goodput has returned to the base load by the end.", string.Empty),
        new(
            Amplification,
            "Calls per request",
            "How many calls one request causes when every attempt fails and no budget limits the layers.",
            "calls"),
        new(
            MeanAttempts,
            "Mean attempts",
            "Attempts per request at one layer, with the given failure rate and no retry budget.",
            "attempts"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("The capacity dips to 20 in steps 10 to 19. What is the goodput at step 59?", GoodputAtEnd, []),
        new("Does the goodput come back once the dip is over?", Recovers, ["yes", "no"]),
        new(
            "Every attempt fails. How many calls does one request cause at the bottom layer?", Amplification,
            []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new RetryStormModel(settings);
        var attempts = settings.Whole(Attempts);
        var calls = Retries.Amplification(attempts, settings.Whole(Layers));
        var mean = Retries.MeanAttempts(settings.Whole(Failure) / 100.0, attempts);
        var healthySteps = model.StepsWith(model.Load);
        var otherSteps = model.Steps.Length - healthySteps;
        return new RunBuilder(this, settings, seed)
            .Fact(GoodputAtEnd, Number.ToFactValue(model.Steps[^1].Goodput), model.StormSteps)
            .Fact(
                TotalSuccesses,
                Number.ToFactValue(model.Total),
                new FormulaStep(
                    "The goodput summed over all steps.",
                    $"{healthySteps} steps x {model.Load} + the other {otherSteps} steps = {model.Total}"))
            .Fact(Offered, Number.ToFactValue(Number.ToFraction(model.StormLoad), 2), model.StormSteps)
            .Fact(Recovers, new YesNoValue(model.Recovers), model.StormSteps)
            .Fact(Amplification, Number.ToFactValue((long)calls.Value), calls.Steps)
            .Fact(MeanAttempts, new DecimalValue(mean.Value, 2), mean.Steps)
            .Verdict(Returns, model.Recovers, model.Reason)
            .Build(RetryStormTrace.Build(model));
    }
}
