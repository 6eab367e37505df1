using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Today;
using Microsoft.Extensions.DependencyInjection;
using MailingApp = Interview.Web.Tests.Hiring.MailingApp;

namespace Interview.Web.Tests.Study.Progress;

/// <summary>Plays random histories on few questions, and compares Progress with a tally after every step.</summary>
public sealed class RandomHistoryTests(MailingApp app) : IClassFixture<MailingApp>
{
    private const int Steps = 40;

    /// <summary>None has daylight saving time. They include the two that are furthest apart.</summary>
    private static readonly string[] Zones = ["UTC", "Asia/Kolkata", "Pacific/Kiritimati", "Pacific/Pago_Pago"];

    private readonly ScoreTally _tally = new();
    private readonly List<(DateTimeOffset Since, string Zone)> _zones = [];
    private Random _random = null!;
    private Guid _user;

    public static TheoryData<int> Seeds => [.. Sweep.Sample([.. Enumerable.Range(1, 12)])];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private DateTimeOffset Now => app.Clock.GetUtcNow();

    private QuestionBank Bank => Get<QuestionBank>();

    private Question[] Choices => field ??=
        [.. Bank.Questions.OfType<SingleChoiceQuestion>().Where(question => question.Family is null).Take(8)];

    [Theory, MemberData(nameof(Seeds))]
    [Trait("Category", "Sampled")]
    public async Task Each_answer_is_counted_once_and_the_rows_add_up_to_the_chart(int seed)
    {
        app.ResetClock();
        _random = new Random(seed);
        var (member, email) = await app.Register();
        _user = member.Id;
        await Travel();
        await AnswerAlone(_user);
        Func<Task>[] steps =
            [() => AnswerAlone(_user), AnswerOffline, Reveal, TakeQuiz, Travel, () => SignInFromElsewhere(email)];

        for (var step = 0; step < Steps; step++)
        {
            // Few enough days pass for the list to fit on one page.
            app.Clock.Offset += TimeSpan.FromMinutes(_random.Next(1, 360));
            await Pick(steps)();

            _tally.AssertMatches(await member.Browser.Page("/progress"));
        }
    }

    private async Task AnswerAlone(Guid user)
    {
        var question = Pick(Choices);
        var isCorrect = _random.Next(2) == 0;
        Record(question, isCorrect, Now);
        var answer = new CardAnswer(Student.Response(question, isCorrect), Hints: _random.Next(3));
        (await Get<PracticeCards>().Answer(user, question, answer, Cancel)).Succeeded();
    }

    /// <summary>Sends an answer from up to three days ago twice, and a second try after a miss.</summary>
    private async Task AnswerOffline()
    {
        var question = Pick(Choices);
        var isCorrect = _random.Next(2) == 0;
        var first = new OfflineAttempt(Guid.NewGuid(), null, TimeSpan.FromSeconds(_random.Next(3 * 24 * 3600)));
        Record(question, isCorrect, Now - first.Age);
        await Send(first, isCorrect);
        await Send(first, isCorrect);
        await Send(new OfflineAttempt(Guid.NewGuid(), first.Id, first.Age), isRight: true);

        Task Send(OfflineAttempt attempt, bool isRight) => Get<PracticeCards>()
            .AnswerOffline(_user, question, new(Student.Response(question, isRight), Hints: 0), attempt, Cancel);
    }

    private async Task Reveal()
    {
        var drill = Bank.Questions.First(question => question is DrillQuestion);
        var open = Bank.Questions.First(question => question is OpenQuestion);
        var question = Pick([Pick(Choices), drill, open]);
        Record(question, isCorrect: false, Now);
        await Get<PracticeCards>().Answer(_user, question, new CardAnswer(null, Hints: 0), Cancel);
    }

    /// <summary>Takes hints and second tries, or changes timed answers. An untimed quiz may stay open.</summary>
    private async Task TakeQuiz()
    {
        var mode = Pick([QuizMode.Practice, QuizMode.Exam]);
        var questions = Choices[.._random.Next(2, 6)];
        var section = new QuizSection("A", "A", [.. questions]);
        var quiz = new Quiz("sample", "Sample", RichText.Of(""), TimeSpan.FromHours(1), [section]);
        var sessions = Get<QuizSessions>();
        var id = await sessions.Start(_user, quiz, mode, asksConfidence: false, Cancel);
        _tally.Unfinished = 0; // Starting over ends the open quiz, and that one has no blanks.
        foreach (var (index, question) in questions.Index())
        {
            for (var hints = _random.Next(3); hints > 0; hints--)
            {
                await Get<PracticeSessions>().RecordHint(_user, id, index, Cancel);
            }

            var tries = _random.GetItems([true, false], 2);
            Record(question, mode == QuizMode.Exam ? tries[1] : tries[0], Now, ("Quiz", id));
            foreach (var (number, isCorrect) in tries.Index())
            {
                var response = Student.Response(question, isCorrect);
                await sessions.Answer(new Submission(_user, id, index, number + 1, response, Confidence: null), Cancel);
            }
        }

        if (mode == QuizMode.Exam || _random.Next(3) > 0)
        {
            await sessions.Finish(_user, id, Cancel);
        }
        else
        {
            _tally.Unfinished++;
        }
    }

    private async Task Travel()
    {
        _zones.Add((Now, Pick(Zones)));
        await Get<SavedSettings>().RecordTimeZone(_user, _zones[^1].Zone, _zones[^1].Since, Cancel);
    }

    /// <summary>Answers as a visitor in another browser, and then signs in there.</summary>
    private async Task SignInFromElsewhere(string email)
    {
        var browser = app.CreateClient();
        var question = Pick(Choices);
        Record(question, isCorrect: false, Now);
        await browser.Answer(question.Id, ("help", "reveal"));
        using var signedIn = await browser.SignIn(email);
    }

    /// <summary>A day ends at 4 a.m., in the zone of that time. The first known zone applies before it.</summary>
    private void Record(Question question, bool isCorrect, DateTimeOffset at, (string, Guid)? sitting = null)
    {
        var zone = _zones.LastOrDefault(change => change.Since <= at, _zones[0]).Zone;
        var local = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(at, zone).DateTime;
        _tally.Add(question, isCorrect, at, DateOnly.FromDateTime(local.AddHours(-4)), sitting);
    }

    private T Pick<T>(T[] options) => options[_random.Next(options.Length)];

    private T Get<T>()
        where T : notnull => app.Services.GetRequiredService<T>();
}
