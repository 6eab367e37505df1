using Interview.Data.Crash;
using Interview.Data.Sessions;
using Interview.Practice;
using Interview.Questions;

namespace Interview.Data.Tests.Databases;

/// <summary>A test driver for a learner with a four-question session.</summary>
public sealed class Learner
{
    private Learner(Database database, Guid user, Guid session)
    {
        Database = database;
        User = user;
        Session = session;
    }

    public static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public Database Database { get; }

    public Guid User { get; }

    public Guid Session { get; }

    public static Task<Learner> StartPractice(Database database) => Start(database, QuizMode.Practice, false);

    public static Task<Learner> StartExam(Database database) => Start(database, QuizMode.Exam, false);

    public static Task<Learner> StartWithConfidence(Database database) => Start(database, QuizMode.Practice, true);

    public static async Task<Learner> Start(Database database, QuizMode mode, bool asksConfidence)
    {
        var user = await database.Visitors.Create(Cancel);
        return new Learner(
            database, user, await database.Sessions.Start(user, FourQuestions(database), mode, asksConfidence, Cancel));
    }

    /// <summary>Creates a quiz with new questions, which the test can safely edit.</summary>
    public static Quiz FourQuestions(Database database)
    {
        var folder = Guid.NewGuid().ToString("n");
        return SelfGraded.Quiz(
            "four", [.. "abcd".Select(name => database.Bank.Put(SelfGraded.Ask($"{folder}/{name}")))]);
    }

    public Learner With(Guid session) => new(Database, User, session);

    public Task<AnswerResult> Answers(int index, string text, int attempt = 1, Certainty? confidence = null) =>
        Database.Sessions.Answer(new Submission(User, Session, index, attempt, text, confidence), Cancel);

    public async Task<Session> GetSession() =>
        await Database.Sessions.Find(User, Session, Cancel) ?? throw new InvalidOperationException("no session");

    public Task<SessionOutcome> Finishes() => Database.Sessions.Finish(User, Session, Cancel);

    public Task<HistoryPage> GetHistory(int page = 1, int size = 10, HistoryFilter? filter = null) =>
        Database.Sessions.GetHistory(User, filter ?? new HistoryFilter(), page, size, Cancel);
}
