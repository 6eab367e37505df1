using Interview.Data.Hiring.Members;
using Interview.Data.Questions;
using Interview.Questions;

namespace Interview.Data.Hiring.Sets;

/// <summary>The questions that a team may use besides its own. Only hiring code may call this.</summary>
public static class TeamQuestionCatalog
{
    /// <summary>Lists the reserved questions, or none unless the team gets them.</summary>
    public static IEnumerable<Question> ListReserved(this IQuestionSource bank, Team? team) =>
        team is { HasReservedQuestions: true } ? bank.ReservedQuestions : [];

    /// <summary>Finds a public question or a stage of a mock interview.</summary>
    internal static Question? FindPublic(this IQuestionSource bank, string id) =>
        bank.Find(id) ?? bank.MockQuestions.FirstOrDefault(stage => stage.Id == id);

    /// <summary>Finds a public question, or a reserved one if the team gets those.</summary>
    public static Question? FindForTeam(this IQuestionSource bank, Team? team, string id) =>
        QuestionIds.IsReserved(id)
            ? bank.ListReserved(team).FirstOrDefault(question => question.Id == id)
            : bank.FindPublic(id);

    /// <summary>Returns the team's own topic for a question, or else the slug of the bank's.</summary>
    public static string GetTopicForTeam(this Question question) => question.TeamTopic ?? question.Topic;

    /// <summary>Returns who can read the question and its answer.</summary>
    public static QuestionVisibility GetVisibility(this Question question)
    {
        if (OwnQuestions.IsOwn(question.Id))
        {
            return QuestionVisibility.Own;
        }

        return QuestionIds.IsReserved(question.Id) ? QuestionVisibility.Reserved : QuestionVisibility.Public;
    }
}
