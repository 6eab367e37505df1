using System.Collections.Immutable;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Claim;

/// <summary>Reads a claim drill: the claimed invariant and the allowed ways to refute it.</summary>
internal sealed class ClaimKind : IQuestionKind
{
    public const string KindName = "claim";

    private const string Claims = "claims";

    public string Name => KindName;

    public ImmutableArray<string> Keys => [Claims, BreakReader.MaySet, BreakReader.Budget, BreakReader.Steps];

    public Question? Read(QuestionFile file)
    {
        var head = file.Head(file);
        var drill = BreakReader.Read(file, Claims);
        if (drill is null)
        {
            return null;
        }

        return new ClaimQuestion(head, file.Fields.LineOf(Claims), new ClaimDrill(drill))
        {
            SettingWords = file.Registers.GetWords(drill.Scenario),
            Phrases = file.Registers.GetPhrases(drill.Scenario),
        };
    }
}
