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
        var text = "";
        if (question.Points is { } points)
        {
            var unit = points is 1 ? "point" : "points";
            text += $" · {Numbers.Format(points)} {unit}";
        }

        if (question.SuggestedMinutes is { } minutes)
        {
            text += $" · {minutes} min";
        }

        return text;
    }

    public static string GetVisibility(QuestionVisibility visibility) => visibility switch
    {
        QuestionVisibility.Own => "Your own",
        QuestionVisibility.Reserved => "Reserved",
        _ => "Public",
    };
}
