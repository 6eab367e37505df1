using System.Collections.Immutable;
using Interview.Judge;
using Interview.Questions.Families;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Code;

/// <summary>A coding exercise. Reading one judges nothing: see <see cref="ExerciseProof"/>.</summary>
internal sealed class CodeKind : FreeResponseKind<CodeQuestion>
{
    public const string KindName = "code";

    private const int DefaultMinutes = 20;

    public override string Name => KindName;

    public override string Label => "Write the code";

    public override QuestionGroup Group => QuestionGroup.Code;

    public override string? AuthoringHint => null;

    public override ImmutableArray<string> Keys => ["without"];

    public override ImmutableArray<string> Sections =>
    [
        CodeSections.Start, CodeSections.Check, CodeSections.Solution, CodeSections.Mistakes, CodeSections.Say,
        CodeSections.EquivalentMutants,
    ];

    public override bool ExplainsItself => true;

    public override bool IsOptional(string section) => section == CodeSections.EquivalentMutants;

    internal override Question? Read(QuestionFile file)
    {
        var fields = file.Fields;
        var sections = new CodeSections(file);
        if (!fields.Has("minutes"))
        {
            // This reports the missing key, which only the bank requires.
            _ = fields.TextForBank("minutes");
        }

        if (fields.Has(FamilyReader.Vary))
        {
            file.Faults.Add(fields.LineOf(FamilyReader.Vary), "A coding exercise can't vary.", "Remove the vary: key.");
        }

        var start = sections.ReadOnlyCode(CodeSections.Start);
        var check = sections.ReadOnlyCode(CodeSections.Check);
        var head = file.Head(file);
        var solutions = sections.ReadSolutions();
        var (say, followUp) = sections.ReadTalkingPoints();
        var exercise = new Exercise(check.Code) { Without = [.. fields.Texts("without").Select(name => name.Value)] };
        if (head.Explanation.Plain.Length == 0 && !solutions.IsEmpty)
        {
            head = head with { Explanation = solutions[0].Text };
        }

        return new CodeQuestion(head, start.Code, exercise)
        {
            Minutes = head.SuggestedMinutes ?? DefaultMinutes,
            Solutions = solutions,
            Mistakes = sections.ReadNamedMistakes(),
            EquivalentMutants = sections.ReadEquivalentMutants(),
            Say = say,
            FollowUp = followUp,
            Lines = (start.Line, check.Line),
        };
    }

    protected override int EstimateMinutes(CodeQuestion question) => question.Minutes;

    // Only the limit for all drafts applies. The question rejects code that's too long to judge.
    protected override TypedInput? GetTypedInput(CodeQuestion question) => new(int.MaxValue, AcceptsNumbers: false);
}
