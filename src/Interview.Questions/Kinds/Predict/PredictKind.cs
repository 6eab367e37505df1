using System.Collections.Immutable;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Predict;

/// <summary>Reads which fact of which scenario is asked for.</summary>
internal sealed class PredictKind : IQuestionKind
{
    public const string KindName = "predict";

    private const string Ask = "ask";

    public string Name => KindName;

    public ImmutableArray<string> Keys => [Ask];

    public Question? Read(QuestionFile file)
    {
        var fact = file.Fields.Text(Ask);
        var head = file.Head(file);
        if (ScenarioReader.Read(file) is not var (scenario, settings) || fact.Length == 0)
        {
            return null;
        }

        var facts = scenario.Facts.Select(known => known.Name).ToList();
        if (!facts.Contains(fact, StringComparer.Ordinal))
        {
            ScenarioReader.ReportUnknown(file, Ask, fact, $"fact of {scenario.Id}", facts);
            return null;
        }

        return new PredictQuestion(head, file.Fields.LineOf(Ask), new PredictDrill(scenario, settings, fact));
    }
}
