using System.Collections.Concurrent;
using System.Globalization;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Faults;

/// <summary>Simulated learners who keep changing an answer, and record each acknowledged save.</summary>
internal sealed class ExamTakers
{
    /// <summary>Enough answers for every learner to be active.</summary>
    private const int Many = 200;

    private readonly Database _database;
    private readonly Learner[] _learners;
    private readonly ConcurrentQueue<(Guid? Session, int Try, string Response)> _acknowledged = new();
    private readonly TaskCompletionSource _busy = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private ExamTakers(Database database, Learner[] learners)
    {
        (_database, _learners) = (database, learners);
    }

    /// <summary>A task that completes when <see cref="Many"/> answers are saved.</summary>
    public Task Busy => _busy.Task.WaitAsync(Learner.Cancel);

    public static async Task<ExamTakers> Start(Database database, int count = 8)
    {
        var learners = new Learner[count];
        for (var i = 0; i < count; i++)
        {
            learners[i] = await Learner.StartExam(database);
        }

        return new ExamTakers(database, learners);
    }

    /// <summary>Submits answers until every learner gets an error, and returns the errors.</summary>
    public Task<DatabaseUnavailableException[]> AnswerUntilRefused() =>
        Task.WhenAll(_learners.Select(learner => Task.Run(() => AnswerUntilRefused(learner), Learner.Cancel)));

    /// <summary>Submits one more answer for each learner.</summary>
    public Task AnswerOnce() =>
        Task.WhenAll(_learners.Select(async learner => await Answer(learner, await NextTry(learner))));

    /// <summary>Asserts that every acknowledged answer is stored with the correct score.</summary>
    public async Task NothingIsLost()
    {
        var sessions = _learners.Select(learner => (Guid?)learner.Session).ToList();
        await using var db = _database.Context();
        var stored = await db.Attempts.Where(answer => sessions.Contains(answer.SessionId)).ToListAsync(Learner.Cancel);

        Assert.NotEmpty(_acknowledged);
        Assert.Subset(
            stored.Select(answer => (answer.SessionId, answer.Try, answer.Response)).ToHashSet(),
            _acknowledged.ToHashSet());
        foreach (var answer in stored)
        {
            var question = _database.Bank.Find(answer.QuestionId)!;
            Assert.Equal(question.GradeAnswer(answer.Response).Score, answer.Score);
        }
    }

    private async Task<DatabaseUnavailableException> AnswerUntilRefused(Learner learner)
    {
        try
        {
            for (var attempt = await NextTry(learner); ; attempt++)
            {
                await Answer(learner, attempt);
            }
        }
        catch (DatabaseUnavailableException refusal)
        {
            return refusal;
        }
    }

    private async Task Answer(Learner learner, int attempt)
    {
        var response = (attempt % 100 / 100.0).ToString(CultureInfo.InvariantCulture);
        var result = await learner.Answers(0, response, attempt);
        result.Succeeded();
        _acknowledged.Enqueue((learner.Session, attempt, response));
        if (_acknowledged.Count >= Many)
        {
            _busy.TrySetResult();
        }
    }

    private static async Task<int> NextTry(Learner learner) =>
        ((await learner.GetSession()).Items[0].Answer?.Try ?? 0) + 1;
}
