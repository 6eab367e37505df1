using System.Collections.Immutable;
using Interview.Questions.Reading;
using Markdig.Syntax;

namespace Interview.Questions.Kinds.TrueFalse;

/// <summary>A claim, whether it is true, and the misconception behind the wrong answer.</summary>
internal sealed class TrueFalseKind : UnshuffledKind<TrueFalseQuestion>
{
    public const string KindName = "true-false";

    public override string Name => KindName;

    public override string Label => "True or false";

    public override QuestionGroup Group => QuestionGroup.MultipleChoice;

    public override string? AuthoringHint => null;

    public override ImmutableArray<string> Keys => ["answer"];

    internal override Question Read(QuestionFile file)
    {
        var answer = file.Fields.Text("answer");
        if (answer is not ("true" or "false" or ""))
        {
            file.Faults.Add(file.Fields.LineOf("answer"), $"The answer is \"{answer}\".", "Write true or false.");
        }

        var comment = ReadComment(file);
        return new TrueFalseQuestion(
            file.Head(file), answer == "true", comment.Misconception ?? "", comment.Feedback);
    }

    protected override int EstimateMinutes(TrueFalseQuestion question) => 2;

    protected override double ComputeGuessChance(TrueFalseQuestion question) => 0.5;

    protected override TypedInput? GetTypedInput(TrueFalseQuestion question) => null;

    protected override IEnumerable<QuestionOption> ListOptions(TrueFalseQuestion question, ImmutableArray<int> order) =>
        QuestionOption.FromWords([("true", "True"), ("false", "False")]);

    // The spoken prompt asks "True or false?" instead.
    protected override IEnumerable<RichText> ListSpokenOptions(TrueFalseQuestion question, ImmutableArray<int> order) =>
        [];

    protected override IEnumerable<string> ListParts(TrueFalseQuestion question) => [];

    protected override string? MapResponse(TrueFalseQuestion corrected, string response, PartMap parts) => response;

    private static Comment ReadComment(QuestionFile file)
    {
        var comment = new Comment(Misconception: null, RichText.Of(""));
        if (file.Prompt.Count > 1 && file.Prompt[^1] is QuoteBlock quote)
        {
            file.Prompt.Remove(quote);
            comment = Kinds.Comment.Take(quote, file);
        }

        if (comment.Misconception is null)
        {
            file.Faults.AddGap(
                file.BodyLine, "The claim is not followed by the misconception behind it.", Kinds.Comment.Advice);
        }

        return comment;
    }
}
