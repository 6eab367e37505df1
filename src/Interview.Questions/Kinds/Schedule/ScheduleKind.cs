using System.Collections.Immutable;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Schedule;

/// <summary>Reads the invariant to break and the limits on a run.</summary>
internal sealed class ScheduleKind : IQuestionKind
{
    public const string KindName = "schedule";

    private const string Breaks = "breaks";

    public string Name => KindName;

    public ImmutableArray<string> Keys => [Breaks, BreakReader.MaySet, BreakReader.Budget, BreakReader.Steps];

    public Question? Read(QuestionFile file)
    {
        var (head, drill) = (file.Head(file), BreakReader.Read(file, Breaks));
        return drill is null
            ? null
            : new ScheduleQuestion(head, file.Fields.LineOf(Breaks), drill)
            {
                SettingWords = file.Registers.GetWords(drill.Scenario),
                Phrases = file.Registers.GetPhrases(drill.Scenario),
            };
    }
}
