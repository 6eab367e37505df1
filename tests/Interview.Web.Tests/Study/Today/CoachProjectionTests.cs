using System.Globalization;
using Interview.Data.Learning;
using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Practice.Coaching;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Web.Library.Speaking;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class CoachProjectionTests(AppWithClock app) : IClassFixture<AppWithClock>
{
    private readonly List<DayAnswer> _others = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static TheoryData<int> Seeds => [.. Sweep.Sample([1, 2])];

    [Theory, MemberData(nameof(Seeds))]
    [Trait("Category", "Sampled")]
    public async Task It_equals_a_full_replay_as_answers_decisions_drills_content_and_the_plan_change(int seed)
    {
        var random = new Random(seed);
        var user = await Get<VisitorAccounts>().Create(Cancel);
        var all = Get<QuestionBank>().Questions;
        var spoken = all.Where(question => Get<SpokenQuestions>().IsSpoken(question.Id)).Take(3);
        Question[] questions = [.. all.OfType<SingleChoiceQuestion>().Take(8), .. spoken];
        Question[] removed = [];
        DateOnly? firstDay = null;
        for (var step = 0; step < 100; step++)
        {
            Decide(questions[random.Next(8)], random);
            await Answer(user, questions[random.Next(questions.Length)].Draw(1), random);
            Decide(questions[random.Next(8)], random);
            app.Pass(days: random.Next(2));
            if (random.Next(12) == 0)
            {
                removed = random.GetItems(questions, 2);
            }

            if (random.Next(15) == 0)
            {
                firstDay = app.Today;
            }

            if (step % 7 == 0)
            {
                AddOrDeleteDrill(questions[0].Topic, step);
            }

            var goal = new Goal(firstDay ?? app.Today, [], 3, Goal.UsualDay);
            await AssertMatchesReplay(user, goal, [.. questions.Except(removed)]);
        }
    }

    /// <summary>Sometimes decides in a situation, which may be one of the bank's questions.</summary>
    private void Decide(Question question, Random random)
    {
        if (random.Next(4) > 0)
        {
            return;
        }

        var id = random.Next(3) == 0 ? question.Id : $"{question.Topic}#{random.Next(3)}";
        _others.Add(new DayAnswer(app.Today, id, IsRight: random.Next(3) > 0)
        {
            At = app.Now,
            Topic = question.Topic,
            IsDecision = true,
            GuessChance = 0.3,
        });
        app.Pass(TimeSpan.FromMilliseconds(5));
    }

    private void AddOrDeleteDrill(string topic, int step)
    {
        if (step % 5 == 4)
        {
            _others.RemoveAt(_others.FindIndex(other => !other.IsDecision));
            return;
        }

        _others.Add(new DayAnswer(app.Today, $"drill-{step}", IsRight: step % 2 == 0)
        {
            At = Get<TimeProvider>().GetUtcNow().AddMilliseconds(-1),
            Topic = topic,
            IsCrammed = true,
        });
    }

    private async Task Answer(Guid user, Question question, Random random)
    {
        var response = question is SingleChoiceQuestion ? Student.Response(question, random.Next(2) == 0) : null;
        var age = TimeSpan.FromDays(random.Next(10) == 0 ? random.Next(10) : 0);
        await Get<PracticeCards>().AnswerOffline(user, question, new(response), new(Guid.NewGuid(), null, age), Cancel);
    }

    private static double ComputeGuessChance(Question question) =>
        QuestionKinds.Get(question).ComputeGuessChance(question);

    private async Task<List<DayAnswer>> ListAnswers(Guid user, AnswerSummary empty)
    {
        var stored = await Get<AnswerLog>().ListForUser(user, Cancel);
        Assert.NotEmpty(stored);
        return
        [
            .. stored.Select(answer => new DayAnswer(empty.GetDay(answer.At), answer.Question, answer.WasKnown)
            {
                At = answer.At,
                GuessChance = ComputeGuessChance(Get<QuestionBank>().Find(answer.Question)!),
                Misconception = answer.Miss is var (response, _)
                    && Get<QuestionBank>().Find(answer.Question) is SingleChoiceQuestion choice
                    ? choice.Options[int.Parse(response, CultureInfo.InvariantCulture)].Misconception
                    : null,
            }),
        ];
    }

    private async Task AssertMatchesReplay(Guid user, Goal goal, Question[] existing)
    {
        var whole = Get<BankSyllabus>().WithOwnQuestions([]);
        var syllabus = whole with
        {
            TopicOf = id => existing.Any(question => question.Id == id) ? whole.TopicOf(id) : null,
        };
        var empty = new AnswerSummary(LearnerSettings.Default, LearnerDays.Unknown, TimeZoneInfo.Utc);
        var answers = await ListAnswers(user, empty);
        var replay = new StudyHistory(
            [.. answers.Concat(_others).OrderBy(answer => answer.At)],
            [.. Get<SpokenQuestions>().ListActivities(answers)],
            []);

        var (summary, history, scores) = await Get<CoachProjection>()
            .Read(user, empty, new StudyProgress(syllabus, goal), existing, _others, Cancel);

        var expected = StudyProgress.Of(syllabus, goal, replay, day => day < app.Today);
        var actual = StudyProgress.Of(syllabus, goal, history, day => day < app.Today);
        Assert.Equal(answers.Count, summary.Count);
        Assert.Equal(expected.Cards, actual.Cards);
        Assert.Equal(
            answers.Where(answer => Get<QuestionBank>().Find(answer.Question) is SingleChoiceQuestion)
                .DistinctBy(answer => (answer.Day, answer.Question))
                .GroupBy(answer => answer.Day, answer => answer.IsRight)
                .Select(day => (day.Key, Score.Of(day))),
            scores.Days.Reverse().Select(day => (day.Date, day.Practice)));
        Assert.Equal(expected.Mistakes, actual.Mistakes);
        Assert.Equal(ListTopics(expected), ListTopics(actual));
        Assert.Equal(expected.MissesInARow, actual.MissesInARow);
        Assert.Equal(expected.StudiedOn, actual.StudiedOn);
        Assert.All(replay.Deeds, deed =>
            Assert.Equal(
                expected.FindActionDate(deed.Kind, deed.Subject), actual.FindActionDate(deed.Kind, deed.Subject)));
        Assert.Equal(
            DescribeDay(new CoachedDay(syllabus, goal, replay, app.Today)),
            DescribeDay(new CoachedDay(syllabus, goal, history, app.Today)));
    }

    private static IEnumerable<string> DescribeDay(CoachedDay day) =>
    [
        .. day.List.Items.Select(item => $"{item.Key} {string.Join(' ', item.Subjects)} {item.Minutes}"),
        .. day.Queue.List().Select(next => $"{next}"),
        .. day.PredictSitting().Select(visit => $"{visit}"),
        .. ListTopics(day.Progress),
    ];

    private static IEnumerable<string> ListTopics(StudyProgress progress) => progress.AnsweredTopics.Select(topic =>
        $"{topic} {progress.GetStanding(topic)} {progress.Estimates.GetChance(topic)} {progress.FindReturn(topic)} "
        + string.Join(' ', progress.Answers[topic].Results));

    private T Get<T>()
        where T : notnull => app.Services.GetRequiredService<T>();
}
