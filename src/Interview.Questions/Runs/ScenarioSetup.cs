using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Checking;
using Interview.Questions.Stories;
using Interview.Simulation.Formulas;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Runs;

/// <summary>Runs a scenario for a question.</summary>
/// <param name="Link">The scenario and its settings, such as <c>quorum?n=3</c>.</param>
public sealed record ScenarioSetup(string Link) : RunSetup
{
    internal const string SelectionKey = "selected";

    /// <summary>Two lettered events to compare, such as <c>d.b</c>, or empty.</summary>
    public string Selection { get; init; } = "";

    /// <summary>The scenario's page, with the same run.</summary>
    public string Url => Selection.Length == 0
        ? ScenarioLink.GetUrl(Link)
        : $"{ScenarioLink.GetUrl(Link)}&{SelectionKey}={Uri.EscapeDataString(Selection)}";

    public override ImmutableArray<RunResult> Run() => [CreateResult(RunScenario())];

    /// <summary>Names the values of this setup's run, for formulas.</summary>
    internal RunResult CreateResult(ScenarioRun run)
    {
        var values = run.Facts.Select(fact => (fact.Definition.Name, Value: ToValue(fact.Value)))
            .Concat(run.Verdicts.Select(verdict => (verdict.Invariant.Name, Value: (object)verdict.Holds)))
            .Append((Name: RunResult.Holds, Value: run.Verdicts.All(verdict => verdict.Holds)));
        var (scenario, settings) = ScenarioLink.Read(Link);
        var inputs = scenario.Parameters.Select(parameter => (parameter.Name, Parse(settings.Text(parameter.Name))));
        return new RunResult(this, [.. values, .. CompareSelected(run)]) { Inputs = [.. inputs] };
    }

    public override string GetFingerprint() => $"{RunScenario().Digest}{Selection}";

    private static object ToValue(FactValue value) => value switch
    {
        YesNoValue answer => answer.IsYes,
        FractionValue fraction => ToDecimal(fraction.Number.ToDouble()),
        DecimalValue number => ToDecimal(number.Number),
        WholeValue or WordValue => Parse(value.Text),
    };

    /// <summary>A fact can be far beyond a decimal's range, such as the time between two false alarms.</summary>
    private static decimal ToDecimal(double number) =>
        Math.Abs(number) < 1e28 ? number.ToRoundedDecimal() : decimal.CreateSaturating(number);

    private static object Parse(string text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : text;

    private (string Name, object Value)[] CompareSelected(ScenarioRun run)
    {
        if (Selection.Length == 0)
        {
            return [];
        }

        if (EventPairFacts.ListVectors(run.Trace, Selection) is not [var first, var second])
        {
            throw new FormatException($"\"{Selection}\" isn't two of the run's lettered events, such as a.d.");
        }

        var order = EventPairFacts.GetOrder(run.Trace, Selection).Text.ToLowerInvariant();
        return [("order", order), ("first", first), ("second", second)];
    }

    private ScenarioRun RunScenario() =>
        ScenarioLink.GetRun(Link) ?? throw new FormatException(ScenarioLink.FindProblems(Link)[0]);
}
