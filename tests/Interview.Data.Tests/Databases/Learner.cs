using Interview.Data.Crash;
using Interview.Data.Sessions;
using Interview.Practice;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Databases;

/// <summary>A test driver for a learner with a four-question session.</summary>
public sealed class Learner
{
    internal Learner(Database database, Guid user, Guid session)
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

    public Task<Result<RecordedAnswer>> Answers(
        int index, string text, int attempt = 1, Confidence? confidence = null) =>
        Database.Sessions.Answer(new Submission(User, Session, index, attempt, text, confidence), Cancel);

    public async Task<Session> GetSession() =>
        await Database.Sessions.Find(User, Session, Cancel) ?? throw new InvalidOperationException("no session");

    public Task<Result<Done>> Finishes() => Database.Sessions.Finish(User, Session, Cancel);

    /// <summary>Loads all of the learner's sessions, oldest first.</summary>
    public async Task<IReadOnlyList<Session>> ListSessions()
    {
        await using var db = Database.Context();
        var ids = await db.Sessions.Where(row => row.UserId == User).OrderBy(row => row.StartedAt)
            .Select(row => row.Id)
            .ToListAsync(Cancel);
        return [.. await Task.WhenAll(ids.Select(async id => (await Database.Sessions.Find(User, id, Cancel))!))];
    }
}
