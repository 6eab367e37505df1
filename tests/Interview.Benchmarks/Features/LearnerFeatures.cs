using Interview.Benchmarks.Circuits;
using Interview.Benchmarks.Learners;
using Interview.Benchmarks.Measurements;
using Interview.Questions;

namespace Interview.Benchmarks.Features;

/// <summary>What a new learner with a given history can call.</summary>
internal sealed class LearnerFeatures(Visitor visitor, QuestionBank bank, CancellationToken cancel)
{
    private static readonly (string Name, string Url)[] Pages =
    [
        ("Today", "/"),
        ("Progress", "/progress"),
        ("Practice", "/practice"),
        ("the plan", "/plans/interview"),
        ("the day of the interview", "/interview-day"),
        ("a subject", "/guides/replication"),
        ("a topic", "/guides/replication/quorum"),
        ("the questions", "/questions"),
        ("a question", "/questions/replication/quorum-overlap"),
        ("bookmarks", "/bookmarks"),
        ("search", "/search?q=fencing+token"),
        ("scenarios", "/scenarios"),
        ("a scenario", "/scenarios/quorum"),
        ("the sandbox", "/sandbox"),
        ("a worked design", "/designs/url-shortener"),
        ("coding exercises", "/code"),
        ("mocks", "/mock"),
        ("settings", "/settings"),
        ("the manual", "/docs/practice"),
        ("offline practice", "/practice/offline"),
        ("download my data", "/account/data.zip"),
    ];

    private readonly FeatureTimes _times = new();

    /// <summary>Gives the learner a plan, unfinished mocks, and days of answers, and then times each feature.</summary>
    public async Task<FeatureTimes> Time(BulkDatabase database, YearOfPractice practice, Size size)
    {
        await YearOfAnswers.StartPlan(visitor, cancel);
        foreach (var mock in bank.Mocks.Where(mock => mock.IsDesign).Take(size.Mocks))
        {
            await AskInMock(await StartMock(mock.Slug));
        }

        var user = (await database.Read<Guid>("SELECT id FROM users ORDER BY created_at DESC LIMIT 1", cancel))
            .Single();
        await practice.Add(database, user, seed: size.Days, cancel, size.Days);
        await practice.AddSavedItems(database, user, cancel);
        await database.ChangeRevisions(cancel);
        foreach (var (name, url) in Pages)
        {
            await _times.Add(name, () => visitor.Client.GetByteArrayAsync(new Uri(url, UriKind.Relative), cancel));
        }

        await TimeSessions();
        await TimeFiles(size);
        return _times;
    }

    private async Task TimeSessions()
    {
        var practice = await visitor.Load("/practice", cancel);
        await _times.Add("start the quiz", () => visitor.StartQuiz("practice", cancel));
        await _times.Add("start to practice", () => visitor.SubmitForm(practice, "start-practice", [], cancel));
        await _times.AddOnce("open Explain, and decide", async () =>
        {
            var take = await visitor.Load("/explain/replication/quorum", cancel);
            (string, string)[] decision = [("act", "answer"), ("control-0", "3"), ("control-1", "1")];
            await visitor.SubmitForm(take, "\"step\"", decision, cancel).Showing("See a strong answer");
        });

        LivePage mock = null!;
        await _times.AddOnce("start a mock", async () => mock = await StartMock("rate-limiter"));
        await _times.Add("ask in a mock", async () => mock = await AskInMock(mock));
    }

    private async Task TimeFiles(Size size)
    {
        var history = await visitor.Load("/try/history", cancel);
        (string, string)[] operations = [("text", SampleFiles.WriteHistory(size.Operations))];
        await _times.Add("check a history", () => visitor.SubmitForm(history, "\"try\"", operations, cancel));

        var page = await visitor.Load("/questions/import", cancel);
        (string, string)[] questions = [("text", SampleFiles.WriteQuestions(size.Questions))];
        await _times.AddOnce(
            "preview an import", async () => page = await visitor.SubmitForm(page, "\"import\"", questions, cancel));
        await _times.AddOnce(
            "save it", () => visitor.SubmitForm(page, "save-import", [], cancel).Showing("questions you added"));
        await _times.Add("the questions, with those", () => visitor.Load("/questions", cancel));
        await _times.Add("Today, with those", () => visitor.Load("/", cancel));
        await _times.Add(
            "export to CSV",
            () =>
                visitor.Client.GetByteArrayAsync(new Uri("/questions/export/csv?kept=mine", UriKind.Relative), cancel));
    }

    private async Task<LivePage> StartMock(string slug) =>
        await visitor.SubmitForm(await visitor.Load($"/mock/{slug}", cancel), "mock-setup", [], cancel);

    private Task<LivePage> AskInMock(LivePage mock) =>
        visitor.SubmitForm(mock, "\"step\"", [("text", "How many users are there?")], cancel);
}
