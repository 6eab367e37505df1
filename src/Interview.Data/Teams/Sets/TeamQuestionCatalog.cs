using Interview.Data.Questions;
using Interview.Questions;

namespace Interview.Data.Teams.Sets;

/// <summary>The questions that every team may use besides its own. Only hiring code may call this.</summary>
public static class TeamQuestionCatalog
{
    /// <summary>Lists the public questions, then the reserved ones.</summary>
    public static IEnumerable<Question> ListForTeams(this IQuestionSource bank) =>
        bank.Questions.Concat(bank.ReservedQuestions);

    /// <summary>Finds a public question, a reserved one, or a stage of a mock interview.</summary>
    public static Question? FindForTeams(this IQuestionSource bank, string id)
    {
        if (QuestionIds.IsReserved(id))
        {
            return bank.ReservedQuestions.FirstOrDefault(question => question.Id == id);
        }

        return bank.Find(id) ?? bank.MockQuestions.FirstOrDefault(stage => stage.Id == id);
    }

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
