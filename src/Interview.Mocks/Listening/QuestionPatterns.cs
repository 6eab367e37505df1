using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Listening;

/// <summary>Tells a candidate's questions from their statements.</summary>
internal static partial class QuestionPatterns
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace;

    /// <summary>Tells a question from a hesitant answer, such as "A bigger database?"</summary>
    public static bool AsksInterviewer(Utterance sentence) => IsDirectQuestion(sentence)
        && (sentence.BeginsLikeQuestion || IndirectQuestion.IsMatch(sentence.Text));

    /// <summary>
    /// Whether a sentence after Clarify is a question. Notes often drop the subject: "Can use Kafka" is a statement.
    /// </summary>
    public static bool IsDirectQuestion(Utterance sentence) => sentence.Text.EndsWith('?')
        ? !Proposal.IsMatch(sentence.Text)
        : sentence.BeginsLikeQuestion && QuestionWordOrder.IsMatch(Normalize(sentence));

    private static string Normalize(Utterance text) => string.Join(' ', Stems.SplitWords(text.Text));

    [GeneratedRegex(
        """
        \b(you\s(mean|want|said) | (can|could|would|do)\syou | (mind|ok|okay)\sif\si)\b
        | ^((is|are|does|do|would|wo|ca|should)n['’]?t|was|were|when)\s
        | ^(\w+\W+){0,3}\w+[,:]\s(what|how|who|where|which|why|do|does|is|are|can|should)\b
        """,
        Options,
        1000)]
    private static partial Regex IndirectQuestion { get; }

    [GeneratedRegex(
        @"^\W*(can|could|should|would|will|may|must)\s(also|just|be|use|add|store|put|keep|have|do|go|try|need)\b",
        Options,
        1000)]
    private static partial Regex Proposal { get; }

    [GeneratedRegex(
        """
        ^((and|so|ok|okay|also|but|or|then|well|um|sorry)\s)*
        ( how\s(many|much|long|often|big|fast) | whats | what\s(the|our|about)
        | ((what|how|who|where|why|when|which(?!\sis))\s((?!(i|we|it|this|that|happens)\b)\w+\s){0,2})?
          (do(?!\s(the|an?|it|this|that)\b)|does|did|is|are|am|can|could|should|shall|will|would|may|must)\s
          (i|we|you|it|they|there|this|that|the|an?|our|my|people|(?!always|sometimes|perhaps)\w+[^su\s]s) )\b
        """,
        Options,
        1000)]
    private static partial Regex QuestionWordOrder { get; }
}
