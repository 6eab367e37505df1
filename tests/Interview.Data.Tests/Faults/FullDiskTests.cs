using System.Globalization;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Sessions;
using Microsoft.EntityFrameworkCore;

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

    /// <summary>Limits the page count, so that SQLite fails as it would on a full disk.</summary>
    /// <remarks>The limit is per connection. A single learner reuses one pooled connection.</remarks>
    private Task<int> AllowPages(long pages)
    {
        var limit = string.Create(CultureInfo.InvariantCulture, $"PRAGMA max_page_count = {pages}");
        return database.Transactions.Run(
            db => db.Database.ExecuteSqlRawAsync(limit, CancellationToken.None), Learner.Cancel);
    }
}
