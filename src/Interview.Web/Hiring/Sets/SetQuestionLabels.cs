using Interview.Data.Teams.Sets;
using Interview.Mocks.Rounds;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Web.Hiring.Sets;

/// <summary>Describes a question in the set editor and the picker.</summary>
internal static class SetQuestionLabels
{
    public static bool IsMockStage(Question question) => question.Id.StartsWith("mocks/", StringComparison.Ordinal);

    public static string GetKind(Question question) =>
        IsMockStage(question) ? "Mock interview stage" : QuestionKinds.Get(question).Label;

    public static string GetKindAndLevel(Question question) =>
        $"{GetKind(question)} · {LevelLabels.GetLabel(question.Level)}";

    /// <summary>Formats a question's own points and minutes, to follow other text.</summary>
    public static string GetPointsAndMinutes(Question question)
    {
        var unit = question.Points is 1 ? "point" : "points";
        return (question.Points is { } points ? $" · {Numbers.Format(points)} {unit}" : "")
            + (question.SuggestedMinutes is { } minutes ? $" · {minutes} min" : "");
    }

    public static string GetVisibility(QuestionVisibility visibility) => visibility switch
    {
        QuestionVisibility.Own => "Your own",
        QuestionVisibility.Reserved => "Reserved",
        _ => "Public",
    };
}
