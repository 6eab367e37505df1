using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.SingleChoice;

/// <summary>A task list of which one item is right.</summary>
internal sealed class SingleChoiceKind : ChoiceKind<SingleChoiceQuestion>
{
    public const string KindName = "single-choice";

    public override string Name => KindName;

    public override string Label => "One answer";

    public override ImmutableArray<string> Keys => [AnswerSettings.Key, QuestionReader.KeepOrder];

    internal override Question Read(QuestionFile file)
    {
        var options = OptionsReader.Take(file);
        var right = options.Count(option => option.IsRight);
        if (right > 1)
        {
            file.Faults.Add(
                file.BodyLine, $"{right} options are marked correct.", "Mark one, or make it kind: multiple-choice.");
        }

        return new SingleChoiceQuestion(file.Head(file), options)
        {
            OptionSettings = [.. file.Fields.Texts(AnswerSettings.Key).Select(text => text.Value)],
        };
    }

    protected override double ComputeGuessChance(SingleChoiceQuestion question) =>
        (double)question.Options.Count(option => option.IsRight) / question.Options.Length;
}
