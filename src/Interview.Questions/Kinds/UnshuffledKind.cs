using System.Collections.Immutable;

namespace Interview.Questions.Kinds;

/// <summary>A kind that looks the same to everyone, so its inputs hold the response itself.</summary>
public abstract class UnshuffledKind<TQuestion> : QuestionKind<TQuestion>
    where TQuestion : Question
{
    public override string ToSubmission(string shown, ImmutableArray<int> order) => shown;

    protected override IEnumerable<RichText> ListRows(TQuestion question) => [];

    protected override string DescribeKey(TQuestion question, ImmutableArray<RichText> options)
    {
        var correct = options.Where(
            option => question.RightAnswer.Plain.Split(" or ").Contains(option.Plain, StringComparer.Ordinal));
        return string.Join(" or ", correct.Select(option => OptionLetters.Get(options, option)).Order());
    }

    protected override string FromResponse(TQuestion question, string response, ImmutableArray<int> order) => response;
}
