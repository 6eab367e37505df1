using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Benchmarks.Features;
using Interview.Benchmarks.Learners;
using Interview.Questions;

namespace Interview.Benchmarks.Measurements;

/// <summary>Times the clicks of a day's first ten minutes, after a week of use and after a year.</summary>
/// <remarks>A click's time includes the page that it leads to. Learners miss questions, so visits teach.</remarks>
internal sealed class VisitSpeed(QuestionBank bank, CancellationToken cancel)
{
    /// <summary>The number of learners with each history. The first half of them are a warm-up.</summary>
    private const int Learners = 40;

    private static readonly int[] DaysOfUse = [7, 365];

    private static readonly (string, string)[] Decision =
        [("act", "answer"), .. Enumerable.Range(0, 9).Select(index => ($"control-{index}", "0"))];

    private readonly List<(string Click, int Days, double Ms)> _times = [];

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var options = apps.NewDatabase();
        await using var app = await apps.Interview(cancel, database: options);
        await using var database = new BulkSqlite(options.ConnectionString);
        var bank = QuestionBank.Load(PublishedApps.Content);
        var practice = new YearOfPractice(bank, DateTimeOffset.UtcNow);
        await practice.AddContents(database, await database.Read<string>("SELECT hash FROM contents", cancel), cancel);
        var (warmup, measured) = (new VisitSpeed(bank, cancel), new VisitSpeed(bank, cancel));
        foreach (var (seed, days) in Enumerable.Range(0, Learners).SelectMany(_ => DaysOfUse, ValueTuple.Create))
        {
            using var visitor = new Visitor(app.Address);
            await YearOfAnswers.StartPlan(visitor, cancel);
            var newest = await database.Read<Guid>("SELECT id FROM users ORDER BY created_at DESC LIMIT 1", cancel);
            await practice.Add(database, newest.Single(), seed, cancel, days);
            await database.ChangeRevisions(cancel);
            await (seed < Learners / 2 ? warmup : measured).Sit(visitor, days);
        }

        foreach (var group in measured._times.Order().GroupBy(time => (time.Click, time.Days), time => time.Ms))
        {
            yield return YearOfAnswers.Of($"{group.Key.Click}, after {group.Key.Days} days", [.. group]);
        }
    }

    private async Task Sit(Visitor visitor, int days)
    {
        var page = await Click(await visitor.Load("/", cancel), "open-Topics", [], _ => "Start");
        while (FindTopic(page) is { } topic)
        {
            var path = page.Address.AbsolutePath;
            if (path.StartsWith("/explain/", StringComparison.Ordinal))
            {
                page = await Click(page, "step", Decision, _ => "a decision");
            }
            else if (path.StartsWith("/questions/", StringComparison.Ordinal))
            {
                page = await Click(page, "practice", [("help", "reveal")], _ => "an answer");
            }

            var before = page.Address;
            page = await Click(
                page, "next", [], next => FindTopic(next) == topic ? "Next within a visit" : "Next after a visit");
            if (page.Address.PathAndQuery == before.PathAndQuery)
            {
                throw new NotMeasuredException($"Next doesn't leave {before}.");
            }
        }

        async Task<LivePage> Click(LivePage from, string form, (string, string)[] fields, Func<LivePage, string> name)
        {
            var start = Stopwatch.GetTimestamp();
            var next = await visitor.SubmitForm(from, $"value=\"{form}\"", fields, cancel);
            var ms = Stopwatch.GetElapsedTime(start).TotalMilliseconds;
            _times.Add((name(next), days, ms));
            return next;
        }
    }

    /// <summary>Returns null for a page that isn't a step, such as the summary.</summary>
    private string? FindTopic(LivePage page) => page.Address.AbsolutePath.Split('/') switch
    {
        [_, "questions", var subject, var name] => bank.Find($"{subject}/{name}")?.Topic,
        [_, "explain" or "guides", var subject, var name, ..] => $"{subject}/{name}",
        _ => null,
    };
}
