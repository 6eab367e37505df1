using System.Collections.Immutable;

namespace Interview.Questions.Kinds;

/// <summary>A kind without options: the answer is typed, or built step by step.</summary>
public abstract class FreeResponseKind<TQuestion> : UnshuffledKind<TQuestion>
    where TQuestion : Question
{
    protected override double ComputeGuessChance(TQuestion question) => 0;

    protected override IEnumerable<QuestionOption> ListOptions(TQuestion question, ImmutableArray<int> order) => [];

    protected override IEnumerable<RichText> ListSpokenOptions(TQuestion question, ImmutableArray<int> order) => [];

    protected override IEnumerable<string> ListParts(TQuestion question) => [];

    protected override string? MapResponse(TQuestion corrected, string response, PartMap parts) => response;
}
