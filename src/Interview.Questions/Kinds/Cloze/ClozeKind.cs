using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Cloze;

/// <summary>A text with gaps, and the words to choose from.</summary>
internal sealed class ClozeKind : UnshuffledKind<ClozeQuestion>
{
    public const string KindName = "cloze";

    private const string Words = "words";
    private const int MaxGaps = 6;
    private const int MinDistractors = 2;
    private const int WordsAroundGap = 4;

    public override string Name => KindName;

    public override string Label => "Fill the gaps";

    public override QuestionGroup Group => QuestionGroup.FillInTheBlank;

    public override string AuthoringHint => "Put each answer in double braces: {{quorum}}.";

    public override ImmutableArray<string> Keys => [Words];

    internal override Question Read(QuestionFile file)
    {
        var gaps = GapReader.Take(file);
        if (gaps.IsEmpty)
        {
            file.Faults.Add(
                file.BodyLine, "The prompt has no gap.", "Put the correct answer in double braces: {{quorum}}.");
        }
        else
        {
            PromptEnd.CheckCount(gaps.Length, 1, MaxGaps, "gaps", file.BodyLine, file.Faults);
        }

        var words = file.Fields.Texts(Words);
        if (file.Fields.Has(Words))
        {
            CheckWords(words, gaps, file);
        }

        var gapped = file.Prompt.Where(block => HasGap(file.Body.Render([block]))).ToList();
        return new ClozeQuestion(
            file.Head(file), file.Body.Render(gapped), gaps, [.. words.Select(word => word.Value)]);
    }

    protected override int EstimateMinutes(ClozeQuestion question) => 2;

    protected override double ComputeGuessChance(ClozeQuestion question) =>
        question.Words.IsEmpty ? 0 : 1 / Arrangements.Count(question.Words.Length, question.Gaps.Length);

    protected override TypedInput? GetTypedInput(ClozeQuestion question) =>
        question.Words.IsEmpty ? new(Gap.MaxLength, AcceptsNumbers: true, ClozeQuestion.Separator) : null;

    protected override IEnumerable<QuestionOption> ListOptions(ClozeQuestion question, ImmutableArray<int> order) => [];

    protected override IEnumerable<RichText> ListSpokenOptions(ClozeQuestion question, ImmutableArray<int> order) =>
        question.Words.Select(RichText.Of);

    protected override IEnumerable<string> ListParts(ClozeQuestion question)
    {
        // A gap has no text of its own, so the words around it identify it.
        var wordsBetweenGaps = question.Prompt.Plain.Split(ClozeQuestion.Blank).Select(SplitWords).ToList();
        for (var index = 0; index < question.Gaps.Length; index++)
        {
            var before = wordsBetweenGaps[index].TakeLast(WordsAroundGap);
            var after = wordsBetweenGaps[index + 1].Take(WordsAroundGap);
            yield return string.Join(' ', before.Append(ClozeQuestion.Blank).Concat(after));
        }
    }

    protected override string? MapResponse(ClozeQuestion corrected, string response, PartMap parts) =>
        parts.Reorder(response, ClozeQuestion.Separator);

    private static string[] SplitWords(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    private static bool HasGap(RichText text) => text.Html.Contains(ClozeQuestion.GapHtml, StringComparison.Ordinal);

    private static void CheckWords(ImmutableArray<YamlText> words, ImmutableArray<Gap> gaps, QuestionFile file)
    {
        foreach (var (index, word) in words.Index())
        {
            if (words.Take(index).Any(before => Gap.IsSame(before.Value, word.Value)))
            {
                file.Faults.Add(word.Line, $"The word \"{word.Value}\" appears twice.", "Keep one of the two.");
            }
        }

        var line = file.Fields.LineOf(Words);
        foreach (var answer in gaps.Select(gap => gap.Answers[0]).Distinct(StringComparer.Ordinal))
        {
            if (!words.Any(word => Gap.IsSame(word.Value, answer)))
            {
                file.Faults.Add(line, $"The answer \"{answer}\" is not among the words.", "Add it.");
            }
        }

        var distractorCount = words.Count(word => !gaps.Any(gap => gap.Takes(word.Value)));
        if (distractorCount < MinDistractors)
        {
            file.Faults.AddGap(
                line, "There are too few distractors.", $"Add words until at least {MinDistractors} fit no gap.");
        }
    }
}
