using Interview.Data.Problems;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Problems;

public abstract class ProblemReportTests(Database database)
{
    private ProblemReports Reports => database.Reports;

    [Fact]
    public async Task Open_reports_are_listed_item_by_item_a_page_at_a_time_until_they_are_closed()
    {
        await Close();
        await Send("question/b", "first");
        await Send("question/a", "second");
        await Send("question/b", "third");

        var all = await Reports.ListOpen(1, 10, Learner.Cancel);
        Assert.Equal(["second", "first", "third"], all.Select(report => report.Text));
        Assert.Equal(["third"], (await Reports.ListOpen(2, 2, Learner.Cancel)).Select(report => report.Text));

        await Reports.Close(all[0].Id, true, Learner.Cancel);
        Assert.Equal(2, await Reports.Count(Learner.Cancel));
        await Reports.Close(all[0].Id, false, Learner.Cancel);
        Assert.Equal(all, await Reports.ListOpen(1, 10, Learner.Cancel));
    }

    [Fact]
    public async Task The_same_report_sent_twice_is_one_until_it_is_closed()
    {
        await Close();
        await Send("question/twice", "The link is broken.");
        await Send("question/twice", "The link is broken.");
        Assert.Equal(1, await Reports.Count(Learner.Cancel));

        await Close();
        await Send("question/twice", "The link is broken.");
        Assert.Equal(1, await Reports.Count(Learner.Cancel));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(ProblemReports.MaxTextLength + 1)]
    public async Task A_report_without_text_or_with_too_much_is_refused(int length)
    {
        var outcome = await Reports.Send(
            "question/bad", ProblemKind.Typo, new string('x', length), Learner.Cancel);

        Assert.Equal(new ProblemRefusal.BadText(ProblemReports.MaxTextLength), outcome);
    }

    [Fact]
    public async Task An_item_takes_only_so_many_reports_until_some_are_closed()
    {
        await Close();
        for (var number = 0; number < ProblemReports.MaxOpenPerItem; number++)
        {
            Assert.Equal(new Done(), await Send("question/full", $"Report {number}"));
        }

        Assert.Equal(new ProblemRefusal.TooMany(), await Send("question/full", "One more"));
        Assert.Equal(new Done(), await Send("question/other", "One more"));
        await Reports.Close((await Reports.ListOpen(1, 1, Learner.Cancel))[0].Id, true, Learner.Cancel);
        Assert.Equal(new Done(), await Send("question/full", "One more"));
    }

    private Task<Result<Done>> Send(string item, string text)
    {
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        return Reports.Send(item, ProblemKind.Wrong, text, Learner.Cancel);
    }

    /// <summary>Closes any reports left open by other tests.</summary>
    private async Task Close()
    {
        foreach (var report in await Reports.ListOpen(1, 1000, Learner.Cancel))
        {
            await Reports.Close(report.Id, true, Learner.Cancel);
        }
    }
}

public sealed class ProblemReportsOnSqlite(SqliteDatabase database)
    : ProblemReportTests(database), IClassFixture<SqliteDatabase>;

public sealed class ProblemReportsOnPostgreSql(PostgreSqlDatabase database)
    : ProblemReportTests(database), IClassFixture<PostgreSqlDatabase>;
