using System.Collections.Immutable;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Predict;

/// <summary>A drill that asks for a fact of a scenario.</summary>
internal sealed class PredictKind : UnshuffledKind<PredictQuestion>
{
    public const string KindName = "predict";

    private const string Ask = "ask";
    private const string Choices = "choices";

    public override string Name => KindName;

    public override string Label => "Predict the outcome";

    public override QuestionGroup Group => QuestionGroup.Simulation;

    public override string? AuthoringHint => null;

    public override ImmutableArray<string> Keys => [Ask, Choices];

    internal override Question? Read(QuestionFile file)
    {
        var fact = file.Fields.Text(Ask);
        var head = file.Head(file);
        var setup = ScenarioReader.Read(file);
        if (setup is null || fact.Length == 0)
        {
            return null;
        }

        var (scenario, settings) = setup.Value;
        var facts = scenario.Facts.Select(known => known.Name).ToList();
        if (!facts.Contains(fact, StringComparer.Ordinal))
        {
            ScenarioReader.ReportUnknown(file, Ask, fact, $"fact of {scenario.Id}", facts);
            return null;
        }

        var drill = new PredictDrill(scenario, settings, fact);
        var choices = file.Fields.Texts(Choices).Select(choice => choice.Value).Distinct(StringComparer.Ordinal);
        if (choices.Except(drill.Choices, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            ScenarioReader.ReportUnknown(file, Choices, unknown, $"outcome of {fact}", drill.Choices);
            return null;
        }

        return new PredictQuestion(head, file.Fields.LineOf(Ask), drill)
        {
            Choices = file.Fields.Has(Choices) ? [.. choices] : drill.Choices,
        };
    }

    protected override int EstimateMinutes(PredictQuestion question) => DrillQuestion.UsualMinutes;

    protected override double ComputeGuessChance(PredictQuestion question) =>
        question.Choices.IsEmpty ? 0 : 1.0 / question.Choices.Length;

    protected override TypedInput? GetTypedInput(PredictQuestion question) =>
        question.Choices.IsEmpty ? new(PredictQuestion.MaxLength, AcceptsNumbers: true) : null;

    protected override IEnumerable<QuestionOption> ListOptions(PredictQuestion question, ImmutableArray<int> order) =>
        QuestionOption.FromWords(question.Choices.Select(word => (word.ToLowerInvariant(), word)));

    protected override IEnumerable<RichText> ListSpokenOptions(PredictQuestion question, ImmutableArray<int> order) =>
        question.Choices.Select(RichText.Of);

    protected override IEnumerable<string> ListParts(PredictQuestion question) => [];

    protected override string? MapResponse(PredictQuestion corrected, string response, PartMap parts) => response;
}
