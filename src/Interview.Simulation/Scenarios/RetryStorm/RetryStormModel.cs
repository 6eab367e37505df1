using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Resilience;

namespace Interview.Simulation.Scenarios.RetryStorm;

/// <summary>Sixty steps of a server whose clients retry what failed.</summary>
/// <remarks>
/// N. Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021. A step is overloaded when more is
/// offered than the capacity; without shedding it then answers nothing in time. Each layer that retries multiplies
/// the load; a budget caps what each of them may add.
/// </remarks>
public sealed class RetryStormModel
{
    public const int Capacity = 100;
    public const int DipCapacity = 20;
    internal const int DipFrom = 10;
    internal const int DipUntil = 20;
    public const int LastStep = 59;

    private readonly bool _sheds;

    /// <summary>The longest wait before each round of retries, in steps. Without backoff, there's one round.</summary>
    private readonly int[] _maxWaits;

    /// <summary>The number of retries that one failed request causes.</summary>
    private readonly decimal _retriesPerFailure;

    public RetryStormModel(Settings settings)
    {
        Load = settings.Whole(RetryStormScenario.Load);
        _sheds = settings.IsOn(RetryStormScenario.Shedding);
        var attempts = settings.Whole(RetryStormScenario.Attempts);
        var backsOff = settings.IsOn(RetryStormScenario.Backoff) && attempts > 1;
        _maxWaits = backsOff ? [.. Enumerable.Range(1, attempts - 1).Select(retry => 1 << retry)] : [1];
        var factor = settings.Text(RetryStormScenario.Budget) == RetryStormScenario.TenPercent
            ? new RetryBudget(0.1m).LoadFactor(attempts)
            : new Explained<decimal>(attempts, [new("Every failed attempt is retried.", $"factor {attempts}")]);
        var layers = settings.Whole(RetryStormScenario.Layers);
        _retriesPerFailure = Power(factor.Value, layers) - 1;

        // A server that sheds answers some requests even in the dip, and these aren't retried.
        var failing = _sheds && Load > DipCapacity ? Load - DipCapacity : Load;
        StormLoad = Load + (failing * _retriesPerFailure);
        var sign = StormLoad > Capacity ? ">" : "<=";
        var power = $"{Figure.Format((double)factor.Value)}^{layers}";
        var formula = failing == Load ? $"{Load} x {power}" : $"{Load} + {failing} x ({power} - 1)";
        var explanation =
            "Each layer multiplies the load while requests fail. Compare that load with the capacity after the dip.";
        if (backsOff)
        {
            explanation += " Backoff delays the retries, so the dip can end before this is reached.";
        }

        StormSteps =
        [
            .. factor.Steps,
            new(explanation, $"{formula} = {Figure.Format((double)StormLoad)} {sign} {Capacity}"),
        ];
        Steps = [.. Run()];
    }

    /// <summary>Requests in each step, without retries.</summary>
    public int Load { get; }

    /// <summary>The number of calls, including retries, in a step that follows failures.</summary>
    public decimal StormLoad { get; }

    public ImmutableArray<FormulaStep> StormSteps { get; }

    public ImmutableArray<RetryStormStep> Steps { get; }

    public int Total => Steps.Sum(step => step.Goodput);

    public bool Recovers => Steps[^1].Goodput == Load;

    public string Reason
    {
        get
        {
            if (Load <= DipCapacity)
            {
                return $"Even in the dip, the server answers all {Load} requests, so none of them is retried.";
            }

            if (!Recovers)
            {
                return $"After the dip the {Load} requests and their retries add up to {FormatCalls(StormLoad)} calls, "
                    + $"more than the capacity of {Capacity}: all of them fail and are retried, so the goodput stays 0 "
                    + "although the cause is gone.";
            }

            if (StormLoad <= Capacity)
            {
                return $"With retries {FormatCalls(StormLoad)} calls are offered, not more than the capacity "
                    + $"of {Capacity}: once the dip is over they are answered, and the goodput is {Load} again.";
            }

            if (_sheds)
            {
                return $"The server sheds the excess load, so all {Load} requests get an answer as soon as "
                    + "the dip is over, and the retries end.";
            }

            return "The dip ends before the delayed retries build up, so the server recovers.";
        }
    }

    /// <summary>Formats a number of calls, precisely enough to compare it with the capacity.</summary>
    public static string FormatCalls(decimal calls) => ProseNumber.Rounded((double)calls, Capacity, DipCapacity);

    internal int StepsWith(int goodput) => Steps.Count(step => step.Goodput == goodput);

    private static decimal Power(decimal factor, int exponent)
    {
        var product = 1m;
        for (var i = 0; i < exponent; i++)
        {
            product *= factor;
        }

        return product;
    }

    private int GetGoodput(decimal offered, int capacity)
    {
        if (offered <= capacity)
        {
            return Load;
        }

        return _sheds ? Math.Min(Load, capacity) : 0;
    }

    private IEnumerable<RetryStormStep> Run()
    {
        // The expected number of requests that are due for a retry, by round and step.
        var due = Array.ConvertAll(_maxWaits, maxWait => new decimal[LastStep + maxWait + 1]);
        for (var step = 0; step <= LastStep; step++)
        {
            var capacity = step is >= DipFrom and < DipUntil ? DipCapacity : Capacity;
            var offered = Load + (due.Sum(round => round[step]) * _retriesPerFailure / due.Length);
            var goodput = GetGoodput(offered, capacity);
            foreach (var (round, maxWait) in _maxWaits.Index())
            {
                var tried = round == 0 ? Load : due[round - 1][step];

                // The share of these requests that fails is spread evenly over the possible waits.
                for (var wait = 1; wait <= maxWait; wait++)
                {
                    due[round][step + wait] += tried * (Load - goodput) / Load / maxWait;
                }
            }

            yield return new RetryStormStep(step, capacity, offered, goodput);
        }
    }
}
