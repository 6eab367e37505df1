using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Checking;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Runs;

/// <summary>Runs a scenario for a question.</summary>
/// <param name="Link">The scenario and its settings, such as <c>quorum?n=3</c>.</param>
internal sealed record ScenarioSetup(string Link) : RunSetup
{
    public override ImmutableArray<RunResult> Run()
    {
        var run = RunScenario();
        var values = run.Facts.Select(fact => (fact.Definition.Name, Value: ToValue(fact.Value)))
            .Concat(run.Verdicts.Select(verdict => (verdict.Invariant.Name, Value: (object)verdict.Holds)))
            .Append((Name: RunResult.Holds, Value: run.Verdicts.All(verdict => verdict.Holds)));
        var (scenario, settings) = ScenarioLink.Read(Link);
        var inputs = scenario.Parameters.Select(parameter => (parameter.Name, Parse(settings.Text(parameter.Name))));
        return [new RunResult(this, [.. values]) { Inputs = [.. inputs] }];
    }

    public override string GetFingerprint() => RunScenario().Digest.ToString(CultureInfo.InvariantCulture);

    private static object ToValue(FactValue value) => value switch
    {
        YesNoValue answer => answer.IsYes,
        FractionValue fraction => decimal.CreateSaturating(fraction.Number.ToDouble()),
        DecimalValue number => decimal.CreateSaturating(number.Number),
        _ => Parse(value.Text),
    };

    private static object Parse(string text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : text;

    private ScenarioRun RunScenario() =>
        ScenarioLink.RunOf(Link) ?? throw new FormatException(ScenarioLink.FindProblems(Link)[0]);
}
