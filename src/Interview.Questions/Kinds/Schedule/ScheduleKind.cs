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
}
