using System.Collections.Immutable;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Fix;

/// <summary>A drill with mitigations, required invariants, and progress conditions.</summary>
internal sealed class FixKind : UnshuffledKind<FixQuestion>
{
    public const string KindName = "fix";

    private const string Fixes = "fixes";
    private const string Keeps = "keeps";
    private const string Still = "still";

    public override string Name => KindName;

    public override string Label => "Fix it";

    public override QuestionGroup Group => QuestionGroup.Simulation;

    public override string? AuthoringHint => null;

    public override ImmutableArray<string> Keys => [Fixes, Keeps, Still];

    internal override Question? Read(QuestionFile file)
    {
        var head = file.Head(file);
        var offered = file.Fields.Maps(Fixes).Select(map => ReadOffered(map, file)).ToImmutableArray();
        if (offered.IsEmpty)
        {
            file.Faults.Add(
                file.Fields.LineOf(Fixes),
                "There are no fixes to choose from.",
                "Add fixes: with a set: and a label: each.");
        }

        var setup = ScenarioReader.Read(file);
        if (setup is null || offered.IsEmpty)
        {
            return null;
        }

        var (scenario, settings) = setup.Value;
        try
        {
            var drill = new FixDrill(
                scenario,
                settings,
                [.. offered.Select(item => item.Mitigation)],
                file.Fields.ReadNames(Keeps),
                ReadConditions(file, scenario));
            return new FixQuestion(head, file.Fields.LineOf(Fixes), drill, [.. offered.Select(item => item.Label)])
            {
                Phrases = file.Registers.GetPhrases(scenario),
            };
        }
        catch (ArgumentException invalid)
        {
            ReportInvalidDrill(invalid, scenario, file);
            return null;
        }
    }

    protected override int EstimateMinutes(FixQuestion question) => DrillQuestion.UsualMinutes;

    protected override double ComputeGuessChance(FixQuestion question) =>
        1.0 / Math.Max(2, question.Drill.Offered.Length);

    protected override TypedInput? GetTypedInput(FixQuestion question) => null;

    protected override IEnumerable<QuestionOption> ListOptions(FixQuestion question, ImmutableArray<int> order) => [];

    protected override IEnumerable<RichText> ListSpokenOptions(FixQuestion question, ImmutableArray<int> order) =>
        question.Labels;

    protected override IEnumerable<string> ListParts(FixQuestion question) =>
        question.Labels.Select(label => label.Plain);

    protected override string? MapResponse(FixQuestion corrected, string response, PartMap parts) =>
        Enumerable.Range(0, parts.Count).All(parts.WasAsked) ? parts.MapPositions(response) : null;

    private static void ReportInvalidDrill(ArgumentException invalid, IScenario scenario, QuestionFile file)
    {
        // The runtime appends the parameter's name to the message, which means nothing to an author.
        var problem = invalid.Message.Split(" (Parameter", 2)[0];
        if (invalid.ParamName == "keeps")
        {
            var names = string.Join(", ", scenario.Invariants.Select(invariant => invariant.Name));
            file.Faults.Add(file.Fields.LineOf(Keeps), problem, $"Invariants are {names}.");
        }
        else
        {
            file.Faults.Add(file.Fields.LineOf(Fixes), problem, "Correct the fixes.");
        }
    }

    private static (Mitigation Mitigation, RichText Label) ReadOffered(YamlMap map, QuestionFile file)
    {
        var fields = new Fields(map, file.Faults, ["set", "label"]);
        return (new Mitigation(fields.Text("set")), file.Text(fields.Text("label"), fields.LineOf("label")));
    }

    private static ImmutableArray<FactCondition> ReadConditions(QuestionFile file, IScenario scenario)
    {
        var conditions = ImmutableArray.CreateBuilder<FactCondition>();
        foreach (var entry in file.Fields.Map(Still)?.Entries ?? [])
        {
            var fact = scenario.Facts.FirstOrDefault(known => known.Name == entry.Key);
            if (fact is null)
            {
                var known = scenario.Facts.Select(fact => fact.Name);
                ScenarioReader.ReportUnknown(file, Still, entry.Key, $"fact of {scenario.Id}", known);
                continue;
            }

            try
            {
                conditions.Add(FactCondition.Read(fact, (entry.Value as YamlText)?.Value ?? ""));
            }
            catch (FormatException unreadable)
            {
                file.Faults.Add(entry.Line, unreadable.Message, "Write a value, or a comparison such as \">= 80\".");
            }
        }

        return conditions.ToImmutable();
    }
}
