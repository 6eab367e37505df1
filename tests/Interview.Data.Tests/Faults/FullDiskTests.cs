using System.Globalization;
using Interview.Data.Accounts;
using Interview.Data.Model;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Faults;

public sealed class FullDiskTests(SqliteDatabase database) : IClassFixture<SqliteDatabase>
{
    private const long NoLimit = 4294967294;

    [Fact]
    public async Task Answers_are_refused_while_the_disk_is_full_and_none_that_was_acknowledged_is_lost()
    {
        var learners = await ExamTakers.Start(database, count: 1);
        await learners.AnswerOnce();

        await AllowPages(1); // which leaves those that there are
        var refusal = Assert.Single(await learners.AnswerUntilRefused());
        Assert.Contains("The answer is not saved: ", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("full", refusal.Message, StringComparison.Ordinal);
        await learners.NothingIsLost();

        await AllowPages(NoLimit);
        await learners.AnswerOnce();
        await learners.NothingIsLost();
    }

    [Fact]
    public async Task An_account_that_a_full_disk_refuses_is_not_reported_as_a_duplicate()
    {
        var learner = await Learner.StartPractice(database);
        await database.Register(learner.User);

        await using var scope = database.Services.CreateAsyncScope();
        var accounts = scope.ServiceProvider.GetRequiredService<UserManager<Account>>();
        var account = (await accounts.FindByIdAsync($"{learner.User}"))!;
        var db = scope.ServiceProvider.GetRequiredService<InterviewDb>();
        await db.Database.OpenConnectionAsync(Learner.Cancel);
        await AllowPages(db, 1);

        var failure = await Record.ExceptionAsync(
            () => accounts.SetAuthenticationTokenAsync(account, "test", "large", new string('x', 1_000_000)));

        await AllowPages(db, NoLimit);

        Assert.True(DatabaseUnavailableException.IsOutage(failure));
    }

    /// <summary>Limits a connection's page count, so that SQLite fails as it would on a full disk.</summary>
    private static Task<int> AllowPages(InterviewDb db, long pages)
    {
        var limit = string.Create(CultureInfo.InvariantCulture, $"PRAGMA max_page_count = {pages}");
        return db.Database.ExecuteSqlRawAsync(limit, CancellationToken.None);
    }

    /// <summary>Limits the one pooled connection that a single learner reuses.</summary>
    private Task<int> AllowPages(long pages) => database.Transactions.Run(db => AllowPages(db, pages), Learner.Cancel);
}
