using System.Collections.Immutable;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Claim;

/// <summary>A drill with a claimed invariant, and the allowed ways to refute it.</summary>
internal sealed class ClaimKind : FreeResponseKind<ClaimQuestion>
{
    public const string KindName = "claim";

    private const string Claims = "claims";

    public override string Name => KindName;

    public override string Label => "True or false, with proof";

    public override QuestionGroup Group => QuestionGroup.Simulation;

    public override string? AuthoringHint => null;

    public override ImmutableArray<string> Keys => [Claims, BreakReader.MaySet, BreakReader.Budget, BreakReader.Steps];

    internal override Question? Read(QuestionFile file)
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

    protected override int EstimateMinutes(ClaimQuestion question) => DrillQuestion.UsualMinutes;

    protected override TypedInput? GetTypedInput(ClaimQuestion question) => null;
}
