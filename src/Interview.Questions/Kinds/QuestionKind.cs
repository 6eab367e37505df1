using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds;

/// <summary>The base of every kind. <see cref="IQuestionKind"/> describes the members.</summary>
/// <remarks>Most are abstract, so a new kind doesn't compile until it defines how it's shown and reordered.</remarks>
public abstract class QuestionKind<TQuestion> : IQuestionKind
    where TQuestion : Question
{
    public abstract string Name { get; }

    public abstract string Label { get; }

    public abstract QuestionGroup Group { get; }

    public abstract string? AuthoringHint { get; }

    public abstract ImmutableArray<string> Keys { get; }

    public virtual ImmutableArray<string> Sections => [];

    public virtual bool ExplainsItself => false;

    public virtual double MinCorrectScore => 1;

    internal abstract Question? Read(QuestionFile file);

    Question? IQuestionKind.Read(QuestionFile file) => Read(file);

    public virtual bool IsOptional(string section) => false;

    public abstract string ToSubmission(string shown, ImmutableArray<int> order);

    int IQuestionKind.EstimateMinutes(Question question) => EstimateMinutes((TQuestion)question);

    double IQuestionKind.ComputeGuessChance(Question question) => ComputeGuessChance((TQuestion)question);

    TypedInput? IQuestionKind.GetTypedInput(Question question) => GetTypedInput((TQuestion)question);

    IEnumerable<QuestionOption> IQuestionKind.ListOptions(Question question, ImmutableArray<int> order) =>
        ListOptions((TQuestion)question, order);

    IEnumerable<RichText> IQuestionKind.ListSpokenOptions(Question question, ImmutableArray<int> order) =>
        ListSpokenOptions((TQuestion)question, order);

    IEnumerable<RichText> IQuestionKind.ListRows(Question question) => ListRows((TQuestion)question);

    string IQuestionKind.DescribeKey(Question question, ImmutableArray<int> order) =>
        DescribeKey((TQuestion)question, [.. ListSpokenOptions((TQuestion)question, order)]);

    string IQuestionKind.FromResponse(Question question, string response, ImmutableArray<int> order) =>
        FromResponse((TQuestion)question, response, order);

    IEnumerable<string> IQuestionKind.ListParts(Question question) => ListParts((TQuestion)question);

    string? IQuestionKind.MapResponse(Question corrected, string response, PartMap parts) =>
        MapResponse((TQuestion)corrected, response, parts);

    protected abstract int EstimateMinutes(TQuestion question);

    protected abstract double ComputeGuessChance(TQuestion question);

    protected abstract TypedInput? GetTypedInput(TQuestion question);

    protected abstract IEnumerable<QuestionOption> ListOptions(TQuestion question, ImmutableArray<int> order);

    protected abstract IEnumerable<RichText> ListSpokenOptions(TQuestion question, ImmutableArray<int> order);

    protected abstract IEnumerable<RichText> ListRows(TQuestion question);

    protected abstract string DescribeKey(TQuestion question, ImmutableArray<RichText> options);

    protected abstract string FromResponse(TQuestion question, string response, ImmutableArray<int> order);

    protected abstract IEnumerable<string> ListParts(TQuestion question);

    protected abstract string? MapResponse(TQuestion corrected, string response, PartMap parts);
}
