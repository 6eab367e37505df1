using Interview.Data.Hiring.Sets;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;

namespace Interview.Web.Hiring.Sets;

/// <summary>A row's points and minutes until a curator changes them.</summary>
internal static class RowDefaults
{
    private const int MockStageMinutes = 10;
    private const int LongAnswerPoints = 4;

    public static SetPart CreatePart(Question question) => new FixedPart(question.Id)
    {
        Points = question.Points ?? question switch
        {
            OpenQuestion { Rubric.Length: > 1 } open => open.Rubric.Length,
            OpenQuestion or CodeQuestion => LongAnswerPoints,
            _ => 1,
        },
    };

    public static int EstimateMinutes(Question question)
    {
        if (question.SuggestedMinutes is { } minutes)
        {
            return minutes;
        }

        return SetQuestionLabels.IsMockStage(question)
            ? MockStageMinutes
            : QuestionKinds.Get(question).EstimateMinutes(question);
    }
}
