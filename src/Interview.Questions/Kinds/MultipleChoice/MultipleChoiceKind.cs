using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.MultipleChoice;

/// <summary>A task list of which one or more items are right.</summary>
internal sealed class MultipleChoiceKind : ChoiceKind<MultipleChoiceQuestion>
{
    public const string KindName = "multiple-choice";

    public override string Name => KindName;

    public override string Label => "Several answers";

    public override ImmutableArray<string> Keys => [QuestionReader.KeepOrder];

    internal override Question Read(QuestionFile file)
    {
        var options = OptionsReader.Take(file);
        return new MultipleChoiceQuestion(file.Head(file), options);
    }

    protected override double ComputeGuessChance(MultipleChoiceQuestion question)
    {
        // Any selection but the empty one is an answer.
        var selections = Math.Pow(2, question.Options.Length) - 1;
        return 1 / selections;
    }
}
