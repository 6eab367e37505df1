using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Practice.Choosing;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Web.Library.Answering;
using Interview.Web.Study.Practice;
using Interview.Web.Study.Quizzes;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Quizzes;

[Collection(nameof(SharedApp))]
public sealed class HintTests(App app)
{
    [Theory]
    [InlineData(1, 1.0)]
    [InlineData(2, 2.0 / 3)]
    public async Task Hints_are_free_but_the_second_lowers_the_stored_points(int hints, double score)
    {
        var run = await Ask(question => question.Hints.Length == 2);
        for (var hint = 0; hint < hints; hint++)
        {
            await run.TakeHint(0);
        }

        Assert.Equal(run.Item.Question.Hints.Take(hints), QuizHints.ListRevealed(run.Item));
        Assert.Equal(hints == 1, run.Card.HasHint);
        await run.SetDraft(0, $"{RightIndex(run)}");
        await run.Proceed(0, revealed: false);
        Assert.Equal(score, run.Item.Answer!.Score, 9);
        Assert.True(run.Item.IsCorrect);
    }

    [Fact]
    public async Task Where_none_is_written_a_wrong_option_is_ruled_out_and_stays_so()
    {
        var run = await Ask(question => question is { Hints.IsEmpty: true, OptionCount: 4 });

        await run.TakeHint(0);

        var struck = Assert.NotNull(run.Card.RuledOut);
        Assert.NotEqual(RightIndex(run), struck);
        await run.Reload();
        Assert.Equal((struck, false), (run.Card.RuledOut!.Value, run.Card.HasHint));
    }

    [Fact]
    public async Task A_fix_takes_three_different_tries_and_stays_a_miss()
    {
        var run = await Ask(question => question.Id == "concurrency/oversell-one-update");
        var wrong = Enumerable.Range(0, 4).Where(index => index != RightIndex(run)).ToList();
        foreach (var index in new[] { wrong[0], wrong[1], wrong[0] })
        {
            await run.SetDraft(0, $"{index}");
            await run.Proceed(0, revealed: false);
        }

        Assert.Equal(("Choose another option first.", false), (run.Notice?.Text, run.IsRevealed));
        await run.SetDraft(0, $"{RightIndex(run)}");
        await run.Proceed(0, revealed: false);

        Assert.Equal((3, true, true), (run.Item.Answer!.Try, run.IsRevealed, run.Item.WasMissed));
    }

    private static int RightIndex(QuizRun run) => run.Item.OptionOrder.Index()
        .Single(shown => ((SingleChoiceQuestion)run.Item.Question).Options[shown.Item].IsRight).Index;

    private async Task<QuizRun> Ask(Func<Question, bool> fits)
    {
        var cancel = TestContext.Current.CancellationToken;
        var question = Of<QuestionBank>().Questions.OfType<SingleChoiceQuestion>().First(question => fits(question));
        var user = await Of<VisitorAccounts>().Create(cancel);
        var wishes = new PracticeOptions(Wish.Best, 1, [], []) { Questions = [question.Id] };
        var id = await Of<QuestionPicker>().Start(user, wishes, asksConfidence: false);
        var session = await Of<QuizSessions>().Find(user, id!.Value, cancel);
        return new QuizRun(
            Of<QuizSessions>(), Of<TypedAnswers>(), Of<PracticeSessions>(), app.Clock, user, session!);
    }

    private T Of<T>()
        where T : notnull => app.Services.GetRequiredService<T>();
}
