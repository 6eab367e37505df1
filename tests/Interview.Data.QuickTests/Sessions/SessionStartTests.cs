using Interview.Data.Crash;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Data.QuickTests.Sessions;

public abstract class SessionStartTests(Database database)
{
    [Theory, InlineData(2), InlineData(300)]
    public async Task Starting_a_quiz_takes_the_same_few_statements_at_any_length(int length)
    {
        var quiz = SelfGraded.Quiz(
            "any", [.. Enumerable.Range(0, length).Select(number => SelfGraded.Ask($"of-{length}/{number}"))]);

        var locks = database is PostgreSqlDatabase ? 1 : 0;
        Assert.Equal(6 + locks, await CountStatements(quiz));
        Assert.Equal(5 + locks, await CountStatements(quiz)); // the snapshots are already stored
    }

    [Theory, InlineData(long.MinValue), InlineData(long.MaxValue)]
    public async Task Texts_and_seeds_are_stored_exactly(long seed)
    {
        const string Text = "It's \"{0}\" \\ <é>\r\n\t😀";
        var question = SelfGraded.Ask($"exact/{seed}", Text);
        var planned = new SessionStarter.PlannedQuestion("01", Text, question.Id, question.ContentHash, question)
        {
            Seed = unchecked((ulong)seed),
        };
        var session = new SessionRow
        {
            Id = Guid.NewGuid(),
            UserId = await database.Visitors.Create(Learner.Cancel),
            Quiz = "any",
            Title = "Any",
            Mode = QuizMode.Practice,
            AsksConfidence = false,
            StartedAt = database.Clock.GetUtcNow(),
            Deadline = null,
        };

        await database.Transactions.Run(db => SessionStarter.Write(db, session, [planned, planned]), Learner.Cancel);

        await using var stored = database.Context();
        var item = await stored.SessionItems
            .SingleAsync(row => row.SessionId == session.Id && row.Index == 1, Learner.Cancel);
        var content = await stored.Contents.SingleAsync(row => row.Hash == item.ContentHash, Learner.Cancel);
        Assert.Equal(("01", Text, seed, question.Source), (item.Section, item.SectionTitle, item.Seed, content.Source));
    }

    private async Task<int> CountStatements(Quiz quiz)
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        using var counter = new StatementCounter();
        await using var node = await database.Start(services =>
            services.AddLogging(logging => logging.SetMinimumLevel(LogLevel.Debug).AddProvider(counter)));
        await node.GetRequiredService<QuizSessions>()
            .Start(user, quiz, QuizMode.Practice, asksConfidence: false, Learner.Cancel);
        return counter.Count;
    }

    /// <summary>Counts from the log, which also covers SQLite's writer and each statement of a batch.</summary>
    private sealed class StatementCounter : ILoggerProvider, ILogger
    {
        public int Count { get; private set; }

        public ILogger CreateLogger(string categoryName) => this;

        public bool IsEnabled(LogLevel logLevel) => true;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            if (eventId == RelationalEventId.CommandExecuted)
            {
                Count += formatter(state, exception).TrimEnd().TrimEnd(';').Split(';').Length;
            }
        }

        public void Dispose()
        {
            // It holds no resources.
        }
    }
}

public sealed class SessionStartOnSqlite(SqliteDatabase database)
    : SessionStartTests(database), IClassFixture<SqliteDatabase>;

public sealed class SessionStartOnPostgreSql(PostgreSqlDatabase database)
    : SessionStartTests(database), IClassFixture<PostgreSqlDatabase>;
