using Interview.Architecture.Tests;
using Interview.Data.Learning;
using Interview.Data.Mocks;
using Interview.Data.Sessions;
using Interview.Mocks.Sessions;
using Interview.Practice.Learning;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Web.Study.Results;
using Interview.Web.Study.Scores;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Progress;

/// <summary>Opens each release's database. The data tests check its results against what that release showed.</summary>
public sealed class ReleasedScoreTests(ITestOutputHelper output)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static TheoryData<string> Formats =>
        [.. Repository.Files("tests/Interview.Data.Tests/Formats", "*.sqlite").Select(file => Path.GetFileName(file))];

    [Theory, MemberData(nameof(Formats))]
    public async Task Every_result_mock_and_first_try_has_its_row(string format)
    {
        await using var app = new App();
        var file = Repository.Files("tests/Interview.Data.Tests/Formats", format).Single();
        File.Copy(file, new SqliteConnectionStringBuilder(app.Connection).DataSource, overwrite: true);
        var services = app.Services;
        var rowCount = 0;

        foreach (var user in await ListIds(app, "SELECT id FROM users"))
        {
            var day = (await services.GetRequiredService<DayReader>().Load(user, Cancel))!;
            var reader = services.GetRequiredService<ScoreReader>();
            var rows = await reader.LoadTries(day, (await reader.Load(day, Cancel)).Rows);
            await AssertSittings(app, user, rows);
            await AssertPractice(services, day, rows);
            var mockSessions = await services.GetRequiredService<MockSummaries>().ListForUser(user, Cancel);
            var bank = services.GetRequiredService<QuestionBank>();
            Assert.All(
                mockSessions.Where(mockSession => mockSession.IsEnded && bank.FindExercise(mockSession) is null),
                mockSession => Assert.Contains(rows, row => row.Id == $"{mockSession.Id}"));
            rows.ForEach(row => output.WriteLine($"{row.Kind} {row.Title}: {ScoreText.FormatResult(row)}"));
            rowCount += rows.Count;
        }

        Assert.NotEqual(0, rowCount);
    }

    private static async Task AssertSittings(App app, Guid user, List<ScoreRow> rows)
    {
        var query = $"""
            SELECT id FROM sessions WHERE user_id = upper('{user}') AND wishes IS NULL
                AND quiz NOT LIKE 'assessment/%' AND quiz NOT LIKE 'set-%' AND id IN (SELECT session_id FROM attempts)
            """;
        foreach (var id in await ListIds(app, query))
        {
            var session = (await app.Services.GetRequiredService<QuizSessions>().Find(user, id, Cancel))!;
            var result = new SessionResult(session);
            var total = session.FinishedAt is null ? session.Answered : result.Total;
            Assert.Equal(new Score(result.Score, total), rows.Single(row => row.Id == $"{id}").Score);
        }
    }

    private static async Task AssertPractice(IServiceProvider services, DailyPlan day, List<ScoreRow> rows)
    {
        var firstOfEachDay = (await services.GetRequiredService<AnswerLog>().ListForUser(day.User, Cancel))
            .Where(answer => answer.Kind == AnswerKind.Question)
            .DistinctBy(answer => (answer.Question, day.Learner.Answers.GetDay(answer.At)))
            .Where(answer => !rows.Exists(row => row.Id == $"{answer.Session}"));
        var tries = rows.Where(row => row.IsPractice).SelectMany(row => row.Tries);
        Assert.Equal(
            Score.Of(firstOfEachDay.Select(answer => answer.WasKnown)),
            Score.Of(tries.Where(answer => answer.Interview is null).Select(answer => answer.IsCorrect)));
    }

    private static async Task<IEnumerable<Guid>> ListIds(App app, string query) =>
        $"{await app.Query($"SELECT group_concat(id) FROM ({query})")}"
            .Split(',', StringSplitOptions.RemoveEmptyEntries)
            .Select(Guid.Parse);
}
