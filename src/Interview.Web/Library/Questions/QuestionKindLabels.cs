using Interview.Questions;
using Interview.Questions.Kinds.Claim;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.History;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.MultipleChoice;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.Order;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Questions.Kinds.TrueFalse;

namespace Interview.Web.Library.Questions;

/// <summary>Display names for question kinds. Their files use shorter names.</summary>
internal static class QuestionKindLabels
{
    /// <summary>Returns the label for a question's kind, such as <c>One answer</c> or <c>Break it</c>.</summary>
    public static string Get(Question question) => question switch
    {
        ClaimQuestion => "True or false, with proof",
        PredictQuestion => "Predict the outcome",
        HistoryQuestion => "Name the anomaly",
        DrillQuestion drill => drill.Sort,
        SingleChoiceQuestion => "One answer",
        MultipleChoiceQuestion => "Several answers",
        TrueFalseQuestion => "True or false",
        NumericQuestion => "A number",
        OrderQuestion => "Put in order",
        MatchQuestion => "Match",
        ClozeQuestion => "Fill the gaps",
        OpenQuestion => "In your own words",
        CodeQuestion => "Write the code",
        _ => question.Kind,
    };
}
