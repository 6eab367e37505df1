using Interview.Data.Questions;
using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Library.Questions;

/// <summary>The visitor's mistakes: the questions whose latest answer is wrong.</summary>
internal sealed class VisitorMistakes(
    QuestionBank bank, VisitorProgress progress, CurrentLearner learner, OwnQuestions ownQuestions)
{
    public Task<IReadOnlyList<Question>> All => field ??= Load();

    private async Task<IReadOnlyList<Question>> Load()
    {
        var skills = await progress.Skills;
        if (skills.Count == 0)
        {
            return [];
        }

        var own = await learner.GetState() is { HasOwnQuestions: true } state
            ? await ownQuestions.ListForUser(state.User)
            : [];
        var missed = bank.Questions.Concat(own)
            .Where(question => QuestionStatuses.Get(skills.GetValueOrDefault(question.Id)) == QuestionStatus.Missed);
        return [.. missed];
    }
}
