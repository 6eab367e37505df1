using Interview.Data.Hiring.Sets;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Web.Hiring.Reports;

namespace Interview.Web.Hiring.Sets;

/// <summary>Describes a question in the set editor and the picker.</summary>
internal static class SetQuestionLabels
{
    public static bool IsMockStage(Question question) => question.Id.StartsWith("mocks/", StringComparison.Ordinal);

    public static string GetKind(Question question) =>
        IsMockStage(question) ? "Step of a mock interview" : QuestionKinds.Get(question).Label;

    public static string GetKindAndLevel(Question question) =>
        $"{GetKind(question)} · {LevelLabels.GetLabel(question.Level)}";

    public static string Describe(Question question, QuestionBank bank) =>
        $"{GetKindAndLevel(question)} · {bank.GetTopicName(question.GetTopicForTeam())}";

    public static string GetVisibility(QuestionVisibility visibility) => visibility switch
    {
        QuestionVisibility.Own => "Ours",
        QuestionVisibility.Reserved => "Reserved",
        _ => "Public",
    };
}
