using System.Numerics;
using Interview.Simulation.Clusters;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>An exercise in violating a guarantee by choosing a run's steps, with fixed settings.</summary>
public sealed class RunDrill : BreakDrill
{
    /// <summary>The maximum number of steps in a submitted run.</summary>
    public const int MaxSteps = 400;

    private const int MaxStates = 60_000;

    private readonly IPlayableScenario _scenario;
    private readonly int _property;
    private readonly Lazy<(BigInteger Total, BigInteger Broken)?> _runs;

    /// <summary>Initializes a drill in which the learner chooses steps to violate a guarantee.</summary>
    /// <param name="promise">A guarantee that the scenario's model checks.</param>
    /// <param name="limits">The limits on faults and steps in a submitted run.</param>
    /// <exception cref="ArgumentException">The scenario's model doesn't check the guarantee.</exception>
    public RunDrill(IPlayableScenario scenario, Settings settings, Promise promise, DrillLimits limits)
        : base(scenario, settings, promise, limits)
    {
        _scenario = scenario;
        _property = promise.Property ?? throw new ArgumentException(
            $"The model of {scenario.Id} does not show \"{promise.Name}\".", nameof(promise));
        _runs = new Lazy<(BigInteger Total, BigInteger Broken)?>(Count);
    }

    /// <summary>
    /// The number of possible runs and the number that violate the guarantee, computed on first access. Null if the
    /// state budget ran out, or if the drill has limits, which counting doesn't support.
    /// </summary>
    public (BigInteger Total, BigInteger Broken)? Runs => _runs.Value;

    private IModel Model => _scenario.Model(Settings);

    /// <summary>Starts a step-by-step run in the model's initial state.</summary>
    public IPlayback Start() => Model.Start();

    /// <summary>Determines whether the drill's guarantee is violated at the run's current step.</summary>
    public bool IsBroken(IPlayback run) => run.Properties[_property].Standing == PropertyStanding.Broken;

    private protected override string? Refuse(RunId run, Settings settings)
    {
        if (!settings.Equals(Settings))
        {
            return "This run's settings don't match the question's.";
        }

        if (run.Choices.Length is 0 or > MaxSteps)
        {
            return $"Take at least one step, and at most {MaxSteps}.";
        }

        try
        {
            Model.Replay(run.Choices);
            return null;
        }
        catch (ArgumentOutOfRangeException exception)
        {
            // An argument exception appends the parameter's name to its message.
            var reason = exception.Message.Split(" (Parameter", 2)[0];
            return $"This run is not possible. {reason}";
        }
    }

    private protected override BreakJudgement Judge(RunId run, Settings settings)
    {
        var playback = Model.Replay(run.Choices);
        var status = playback.Properties[_property];
        var breaks = IsBroken(playback);
        var length = breaks ? status.Step ?? playback.Length : playback.Length;

        // Steps and faults after the violation don't count toward the limits.
        playback.GoTo(length);
        var faults = FaultCount.Of(playback.Trace);
        var isWithinSteps = Limits.Steps is null || length <= Limits.Steps;
        var isWithin = faults.IsWithin(Limits.Faults) && isWithinSteps;
        var steps = ProseNumber.Count(length, "step");
        var reason = breaks ? DescribeViolation(steps, faults) : $"After {steps}, the invariant still holds.";
        return new BreakJudgement(breaks, isWithin, length, faults, reason);
    }

    private protected override BreakSearch Find()
    {
        var model = Model;
        var options = new ExploreOptions { MaxStates = MaxStates };
        var found = model.Search(model.Properties[_property].Name, options, CancellationToken.None);
        var shortest = found.Choices is { Length: > 0 } choices ? GetId(Settings, choices.AsSpan()) : null;
        var judgement = shortest is null ? null : Judge(shortest);
        if (judgement is { Breaks: true })
        {
            if (judgement.IsAccepted)
            {
                return new BreakSearch(CanBreak: true, shortest, judgement.Length, found.States);
            }

            // This is the shortest run: if it's too long, all are. But a longer run may need fewer faults.
            if (Limits.Steps < judgement.Length)
            {
                return new BreakSearch(CanBreak: false, Run: null, Least: null, found.States);
            }

            return TryDefaultRun(found.States);
        }

        if (found.Outcome == Outcome.Holds)
        {
            return new BreakSearch(CanBreak: false, Run: null, Least: null, found.States);
        }

        return TryDefaultRun(found.States);
    }

    private static string DescribeViolation(string steps, FaultBudget faults)
    {
        if (faults == FaultBudget.None)
        {
            return $"The run breaks it in {steps}.";
        }

        return $"The run breaks it in {steps}, with {FaultCount.InWords(faults)}.";
    }

    /// <summary>Falls back to the scenario's default run, which may be a solution but not the shortest.</summary>
    private BreakSearch TryDefaultRun(long states)
    {
        var run = Scenario.Run(Settings, seed: 1).Id;
        if (Refuse(run) is null && Judge(run).IsAccepted)
        {
            return new BreakSearch(CanBreak: true, run, Least: null, states);
        }

        return new BreakSearch(CanBreak: null, Run: null, Least: null, states);
    }

    private (BigInteger Total, BigInteger Broken)? Count()
    {
        if (Limits != DrillLimits.None)
        {
            return null;
        }

        var model = Model;
        var counted = model.Count(model.Properties[_property].Name, MaxStates, CancellationToken.None);
        return counted.Totals is { } totals ? (totals.Total, totals.Wrong) : null;
    }
}
