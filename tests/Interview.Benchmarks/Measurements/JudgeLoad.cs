using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Questions;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures quiz click latency while other users continuously submit code to the judge.</summary>
internal static class JudgeLoad
{
    private const int Coders = 20;
    private const int Quizzes = 100;
    private const int Seconds = 30;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        (string Page, string Code)[] tries =
        [
            .. from exercise in QuestionBank.Load(PublishedApps.Content).Exercises
               from code in exercise.Mistakes.Select(mistake => mistake.Code).Append(exercise.Solutions[0].Code)
               select ($"/code/{exercise.Name}", code),
        ];
        await using var app = await apps.Interview(cancel);
        await using var crowd = new Crowd(app.Address, Walk.Quiz);
        await crowd.Grow(Quizzes, cancel);
        yield return Clicks("no one judges", await crowd.Act(1, Seconds, cancel));

        var clicking = crowd.Act(1, Seconds, cancel);
        var coders = await Task.WhenAll(Enumerable.Range(0, Coders)
            .Select(coder => Code(app.Address, tries, coder * tries.Length / Coders, clicking, cancel)));
        yield return Clicks($"{Coders} people judge at once", await clicking);

        var (waits, refused) = (coders.SelectMany(coder => coder.Ms).ToList(), coders.Sum(coder => coder.Errors));
        yield return new Figure(
            "their wait for a verdict, and the server's memory",
            $"{waits.Count:N0} verdicts, p50 {waits.Quantile(0.5):N0} ms, p99 {waits.Quantile(0.99):N0} ms, "
                + $"{app.ResidentBytes / 1e6:N0} MB, {refused} refused");
    }

    private static Figure Clicks(string meanwhile, Timed clicks) => new(
        $"{Quizzes} live quizzes, a click in each every second, while {meanwhile}",
        $"p50 {clicks.Ms.Quantile(0.5):0.0} ms, p99 {clicks.Ms.Quantile(0.99):0.0} ms, {clicks.Errors} errors");

    /// <summary>Submits correct and incorrect solutions in a loop. A response without a verdict is an error.</summary>
    private static async Task<Timed> Code(
        Uri site, (string Page, string Code)[] tries, int first, Task until, CancellationToken cancel)
    {
        using var visitor = new Visitor(site);
        var form = await visitor.Load(tries[first].Page, cancel);
        var (times, refused) = (new List<double>(), 0);
        for (var turn = first; !until.IsCompleted; turn++)
        {
            var (page, code) = tries[turn % tries.Length];
            code += $"\n# {Guid.NewGuid()}"; // bypasses the cache of verdicts
            var began = Stopwatch.GetTimestamp();
            var answer = await visitor.Submit(form, page, new() { ["_handler"] = "judge", ["code"] = code }, cancel);
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
            refused += answer.Html.Contains("data-state=\"verdict\"", StringComparison.Ordinal) ? 0 : 1;
        }

        return new Timed(times, refused);
    }
}
