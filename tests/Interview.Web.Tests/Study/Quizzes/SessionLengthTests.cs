using Interview.Data.Learning;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Practice.Choosing;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Web.Study.Practice;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Results;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Quizzes;

/// <summary>Simulated learners choose each move at random: (c)orrect, (m)iss, or (r)eveal.</summary>
public sealed class SessionLengthTests(AppWithClock app) : IClassFixture<AppWithClock>
{
    public static MatrixTheoryData<string, string, int> Cases { get; } =
        new(["best", "cram", "list", "list without retries"], ["m", "r", "cmr"], [1, 3, 7]);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private QuizSessions Sessions => Get<QuizSessions>();

    [Theory, MemberData(nameof(Cases))]
    public async Task A_miss_comes_back_once_and_the_total_never_changes(string kind, string moves, int length)
    {
        var user = await Get<VisitorAccounts>().Create(Cancel);
        var wishes = CreateWishes(kind, length);
        var run = await Open(user, (await Get<QuestionPicker>().Start(user, wishes, asksConfidence: false))!.Value);
        var random = new Random(length);
        var labels = new List<string>();

        while (!run.IsFinished && labels.Count <= 2 * length)
        {
            labels.Add(SessionText.FormatPosition(run.Session, run.Index));
            await Settle(run, () => moves[random.Next(moves.Length)]);
            var running = Assert.Single(await Sessions.ListRunning(user, Cancel));
            Assert.Equal((Math.Min(labels.Count, length), length), (running.Answered, running.Length));
            await run.Proceed(run.Index, revealed: true);
        }

        var answers = await Get<AnswerLog>().ListForUser(user, Cancel);
        var retried = answers.Take(length).Where(answer => !answer.WasKnown && !wishes.SkipsRetries).ToList();
        Assert.Equal([.. Number("Question", length), .. Number("Retry", retried.Count)], labels);
        Assert.Equal(retried.Select(answer => answer.Question), answers.Skip(length).Select(answer => answer.Question));
        var result = new SessionResult(run.Session);
        var scores = (await Get<DayReader>().Load(user, Cancel))!.AnswerScores;
        Assert.Equal(length, result.Sections.Sum(section => section.Count()) + result.OpenAnswers);
        Assert.Equal(new Score(result.Score, result.Total), Score.Sum(scores.Rows.Select(row => row.Score)));
    }

    [Fact]
    public async Task A_session_whose_repeats_were_stored_as_questions_keeps_them_and_ends()
    {
        var user = await Get<VisitorAccounts>().Create(Cancel);
        var id = (await Get<QuestionPicker>().Start(user, CreateWishes("list", 2), asksConfidence: false))!.Value;
        await Reveal(await Open(user, id), count: 2);
        await app.Query(
            $"UPDATE session_items SET reason = 'You missed this one.' WHERE lower(session_id) = '{id}' AND place = 2");
        var run = await Open(user, id);
        Assert.Equal("Question 3 of 3", SessionText.FormatPosition(run.Session, run.Index));
        Assert.Equal(3, (await Sessions.ListRunning(user, Cancel))[0].Length);

        await Reveal(run, count: 2);

        Assert.Equal((true, 3, 1), (run.IsFinished, run.Length, run.Session.RetryCount));
    }

    [Fact]
    public async Task Practice_of_topics_that_are_back_asks_a_days_worth_and_not_the_backlog()
    {
        var user = await Get<VisitorAccounts>().Create(Cancel);
        foreach (var question in Get<QuestionBank>().Questions.OfType<SingleChoiceQuestion>().Take(90))
        {
            await Get<PracticeCards>().Answer(user, question, new CardAnswer("0"), Cancel);
        }

        app.Pass(20);
        var due = (await Get<DayReader>().Load(user, Cancel))!.DueQuestions;
        var id = await Get<QuestionPicker>().Start(user, new(Wish.OnlyDue, 100, [], []), asksConfidence: false);
        var run = await Open(user, id!.Value);
        Assert.InRange(due.Count, 1, 89);
        Assert.Equal(due.Count, run.Length);

        await Reveal(run, 2 * due.Count);

        Assert.True(run.IsFinished);
        Assert.Equivalent(due.ToList(), run.Session.Questions.Select(item => item.Question.Id), strict: true);
    }

    private static IEnumerable<string> Number(string noun, int count) =>
        Enumerable.Range(1, count).Select(number => $"{noun} {number} of {count}");

    private static async Task Reveal(QuizRun run, int count)
    {
        for (var step = 0; step < count; step++)
        {
            await run.ShowAnswer(run.Index);
            await run.Proceed(run.Index, revealed: true);
        }
    }

    private static async Task Settle(QuizRun run, Func<char> chooseMove)
    {
        var question = (SingleChoiceQuestion)run.Item.Question;
        for (var tries = 0; tries < question.MaxTries && !run.IsRevealed; tries++)
        {
            var move = chooseMove();
            var index = Enumerable.Range(0, question.OptionCount).Where(shown => !run.Card.IsTriedOption($"{shown}"))
                .First(shown => question.Options[run.Item.OptionOrder[shown]].IsRight == (move == 'c'));
            await run.SetDraft(run.Index, $"{index}");
            await (move == 'r' ? run.ShowAnswer(run.Index) : run.Proceed(run.Index, revealed: false));
        }
    }

    private PracticeOptions CreateWishes(string kind, int length) => kind switch
    {
        "best" => new(Wish.Best, length, [], ["single-choice"]),
        "cram" => new(Wish.Cram, length, [], ["single-choice"]),
        _ => new(Wish.Best, PracticeOptions.MaxQuestions, [], [])
        {
            Questions =
                [.. Get<QuestionBank>().Questions.OfType<SingleChoiceQuestion>().Take(length).Select(item => item.Id)],
            SkipsRetries = kind != "list",
        },
    };

    private async Task<QuizRun> Open(Guid user, Guid id)
    {
        var session = await Sessions.Find(user, id, Cancel);
        return new QuizRun(Sessions, Get<TypedAnswers>(), Get<PracticeSessions>(), app.Clock, user, session!)
        {
            AskNext = current => Get<QuestionPicker>().AskNext(user, current),
        };
    }

    private T Get<T>()
        where T : notnull => app.Services.GetRequiredService<T>();
}
