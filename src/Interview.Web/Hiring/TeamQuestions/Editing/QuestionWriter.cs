using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Questions;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Adds a written or copied question to a team's own.</summary>
internal sealed class QuestionWriter(
    DraftChecker checker, OwnQuestions own, TeamQuestionStore questionStore, TimeProvider time)
{
    /// <summary>Returns the saved question, or why it wasn't saved.</summary>
    public async Task<(Question? Question, string? Problem)> Add(Guid user, Guid team, QuestionDraft draft)
    {
        var result = await checker.Check(user, own.NewIds().First(), draft);
        if (result.Question is not { } question)
        {
            return (null, result.Problem);
        }

        var saved = await new DatabaseRetryPolicy(time).Run(() => questionStore.Save(user, team, question));
        return saved is Refusal refusal ? (null, refusal.Message) : (question, null);
    }
}
