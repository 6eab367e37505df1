using Interview.Data.Sessions;
using Interview.Questions.Runs;
using Interview.Web.Library.Answering;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Quizzes;

/// <summary>Data formats 1 to 3 stored practice quizzes that allow one try.</summary>
[Collection(nameof(SharedApp))]
public sealed class SingleTryQuizTests(App app)
{
    [Fact]
    public async Task A_wrong_fix_opens_on_its_own_run()
    {
        var cancel = TestContext.Current.CancellationToken;
        var id = Guid.Parse((await app.CreateClient().StartQuiz()).Split('/')[^1]);
        var user = Guid.Parse((string)(await app.Query(
            "UPDATE sessions SET mode = 'Practice' WHERE id = $id RETURNING user_id", ("$id", id)))!);
        var session = await app.Services.GetRequiredService<QuizSessions>().Find(user, id, cancel);
        var item = session!.Items.First(
            item =>
                item.Question.GradeAnswer("1").Score == 0 && TryRules.AllowsRetry(item.Question, "1", tryNumber: 1));

        var missed = item.WithAnswer(new GivenAnswer(1, "1", Score: 0, Confidence: null, default), isSettled: true);

        Assert.False(new QuestionCardState(missed).OpensOnAnswer);
    }
}
