using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Benchmarks.Features;
using Interview.Benchmarks.Learners;
using Interview.Questions;

namespace Interview.Benchmarks.Measurements;

/// <summary>Times the features through their pages, the API, and the commands, on a small and a large input.</summary>
internal static class FeatureSpeed
{
    public static async IAsyncEnumerable<Figure> MeasureLearner(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var options = apps.NewDatabase();
        await using var app = await apps.Interview(cancel, database: options);
        await using var database = new BulkSqlite(options.ConnectionString);
        var bank = QuestionBank.Load(PublishedApps.Content);
        var practice = new YearOfPractice(bank, DateTimeOffset.UtcNow);
        await practice.AddContents(database, await database.Read<string>("SELECT hash FROM contents", cancel), cancel);

        // The first learner pays for the JIT compiler, so that the others' first calls show only their own cost.
        await Time(Size.Small);
        foreach (var figure in await Compare(Time))
        {
            yield return figure;
        }

        async Task<FeatureTimes> Time(Size size)
        {
            using var visitor = new Visitor(app.Address);
            return await new LearnerFeatures(visitor, bank, cancel).Time(database, practice, size);
        }
    }

    public static async IAsyncEnumerable<Figure> MeasureTeam(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var bank = QuestionBank.Load(PublishedApps.Content);
        foreach (var figure in await Compare(size => TeamFeatures.Time(apps, bank, size, cancel)))
        {
            yield return figure;
        }
    }

    public static async IAsyncEnumerable<Figure> MeasureCommands(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        foreach (var figure in await Compare(size => CommandFeatures.Time(apps, size, cancel)))
        {
            yield return figure;
        }
    }

    private static async Task<IEnumerable<Figure>> Compare(Func<Size, Task<FeatureTimes>> time)
    {
        var small = await time(Size.Small);
        var large = await time(Size.Large);
        return small.All.Zip(large.All, (few, many) => new Figure(few.Name, $"{few} and {many}"));
    }
}
