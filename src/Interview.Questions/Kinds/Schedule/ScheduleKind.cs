using System.Collections.Immutable;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Schedule;

/// <summary>A drill with an invariant to break, and limits on the run.</summary>
internal sealed class ScheduleKind : FreeResponseKind<ScheduleQuestion>
{
    public const string KindName = "schedule";

    private const string Breaks = "breaks";

    public override string Name => KindName;

    public override string Label => "Break it";

    public override QuestionGroup Group => QuestionGroup.Simulation;

    public override string? AuthoringHint => null;

    public override ImmutableArray<string> Keys => [Breaks, BreakReader.MaySet, BreakReader.Budget, BreakReader.Steps];

    internal override Question? Read(QuestionFile file)
    {
        var head = file.Head(file);
        var drill = BreakReader.Read(file, Breaks);
        if (drill is null)
        {
            return null;
        }

        return new ScheduleQuestion(head, file.Fields.LineOf(Breaks), drill)
        {
            SettingWords = file.Registers.GetWords(drill.Scenario),
            Phrases = file.Registers.GetPhrases(drill.Scenario),
        };
    }

    protected override int EstimateMinutes(ScheduleQuestion question) => DrillQuestion.UsualMinutes;

    protected override TypedInput? GetTypedInput(ScheduleQuestion question) => null;
}
