using System.Collections.Immutable;

namespace Interview.Questions.Kinds;

/// <summary>A kind whose response is the picked options, which are shuffled on the screen.</summary>
internal abstract class ChoiceKind<TQuestion> : QuestionKind<TQuestion>
    where TQuestion : ChoiceQuestion
{
    public override QuestionGroup Group => QuestionGroup.MultipleChoice;

    public override string AuthoringHint => "Start each option with - [x] if it's correct, or with - [ ] if it isn't.";

    public override string ToSubmission(string shown, ImmutableArray<int> order) => Positions.ToFile(shown, order);

    protected override int EstimateMinutes(TQuestion question) => 2;

    protected override TypedInput? GetTypedInput(TQuestion question) => null;

    protected override IEnumerable<QuestionOption> ListOptions(TQuestion question, ImmutableArray<int> order) =>
        order.Select((index, position) => new QuestionOption(
            index, Positions.Format(position), Positions.Format(index), question.Options[index].LabelHtml));

    protected override IEnumerable<RichText> ListSpokenOptions(TQuestion question, ImmutableArray<int> order) =>
        order.Select(index => question.Options[index].Text);

    protected override IEnumerable<RichText> ListRows(TQuestion question) => [];

    protected override string DescribeKey(TQuestion question, ImmutableArray<RichText> options)
    {
        var correct = question.Options.Where(option => option.IsRight);
        return string.Join(", ", correct.Select(option => OptionLetters.Get(options, option.Text)).Order());
    }

    protected override string FromResponse(TQuestion question, string response, ImmutableArray<int> order)
    {
        var indexes = Positions.Parse(response).Select(index => order.IndexOf(index ?? -1));
        return string.Join(',', indexes.Order().Select(Positions.Format));
    }

    protected override IEnumerable<string> ListParts(TQuestion question) =>
        question.Options.Select(option => option.Text.Plain);

    protected override string? MapResponse(TQuestion corrected, string response, PartMap parts)
    {
        var correct = Enumerable.Range(0, corrected.Options.Length).Where(index => corrected.Options[index].IsRight);
        return correct.All(parts.WasAsked) ? parts.MapPositions(response) : null;
    }
}
