using System.Globalization;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Saga;

/// <summary>The results of a saga with their derivations.</summary>
internal sealed class SagaFacts(Settings settings, SagaRuns runs)
{
    private const int Trials = 5_000;
    private const int Digits = 3;

    private readonly Fraction _failureRate = Number.ToFraction(settings.Number(SagaScenario.FailureRate));
    private readonly bool _retries = settings.IsOn(SagaScenario.Retry);

    private Fraction SuccessChance =>
        Fraction.Of(_failureRate.Denominator - _failureRate.Numerator, _failureRate.Denominator);

    /// <summary>The mean attempts per compensation. Attempts are independent, so their number is geometric.</summary>
    private Fraction MeanAttempts =>
        _retries ? Fraction.Of(SuccessChance.Denominator, SuccessChance.Numerator) : Fraction.Of(1, 1);

    private Fraction CleanChance => (runs.IsPastPivot, _retries) switch
    {
        (true, _) => Fraction.Of(0, 1),
        (_, true) => Fraction.Of(1, 1),
        _ => SuccessChance.ToThe(runs.Compensations),
    };

    public void AddFacts(RunBuilder run, ulong seed)
    {
        var forward = runs.Forward;
        var compensations = runs.Compensations;
        var total = Fraction.Of(compensations * MeanAttempts.Numerator, MeanAttempts.Denominator);
        run.Fact(
                "committed",
                new WholeValue(forward + compensations),
                Step(
                    "Each step before the failing one commits, and later so does each compensation that runs.",
                    $"{forward} + {compensations} = {forward + compensations}"))
            .Fact("forward", new WholeValue(forward), ForwardStep())
            .Fact("compensations", new WholeValue(compensations))
            .Fact("mean-attempts", Number.ToFactValue(MeanAttempts, Digits), MeanAttemptsStep())
            .Fact(
                "total-attempts",
                Number.ToFactValue(total, Digits),
                Step("Attempts for all compensations together.", $"{compensations} x {MeanAttempts} = {total}"))
            .Fact("clean-chance", Number.ToFactValue(CleanChance, Digits), [CleanStep()], Sample(seed))
            .Fact("outcome", new WordValue(runs.Outcome))
            .Fact("dirty-read", new YesNoValue(runs.IsMisled));
    }

    private FormulaStep ForwardStep()
    {
        var failing = settings.Whole(SagaScenario.Failing);
        return failing == 0
            ? Step("No step fails, so all commit.", $"{runs.Forward}")
            : Step("The steps before the failing one; that one does not commit.", $"{failing} - 1 = {runs.Forward}");
    }

    private FormulaStep MeanAttemptsStep()
    {
        if (_retries)
        {
            return Step(
                "Independent attempts until one succeeds: 1 / (1 - q).", $"1 / {SuccessChance} = {MeanAttempts}");
        }

        return Step("One attempt, with no retries.", $"1");
    }

    private FormulaStep CleanStep()
    {
        if (runs.IsPastPivot)
        {
            return Step("A step without a compensation has already committed.", $"0");
        }

        if (_retries)
        {
            return Step("With retries, every compensation eventually succeeds.", $"1");
        }

        return Step(
            "Every compensation has to succeed on its only attempt.",
            $"({SuccessChance})^{runs.Compensations} = {CleanChance}");
    }

    private Estimate Sample(ulong seed)
    {
        var random = new Xoshiro256(seed);
        var rate = _failureRate.ToDouble();
        return Draw.Share(Trials, () => !runs.IsPastPivot && (_retries || AllSucceed(random, rate)));
    }

    private bool AllSucceed(Xoshiro256 random, double rate)
    {
        for (var i = 0; i < runs.Compensations; i++)
        {
            if (random.Happens(rate))
            {
                return false;
            }
        }

        return true;
    }

    private static FormulaStep Step(string text, FormattableString numbers) =>
        new(text, numbers.ToString(CultureInfo.InvariantCulture));
}
