using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Microsoft.Playwright;

namespace Interview.Benchmarks.Measurements;

/// <summary>A newcomer's visit as soon as <c>dotnet run</c> listens, compared with the next visitor's.</summary>
internal static class FirstVisit
{
    private const int Starts = 3;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1.5);

    private static readonly (string Name, Func<IPage, Task> Take)[] Steps =
    [
        ("home", page => page.GotoAsync("/")),
        ("quiz", page => page.GotoAsync("/quiz/distributed-systems-30")),
        ("start it", page => Press(page, "Start practice", until: ".live:enabled")),
        ("show an answer", page => Press(page, "Show answer", until: ".answer-more")),
        ("Progress", page => page.GotoAsync("/progress")),
        ("scenarios", page => page.GotoAsync("/scenarios")),
        ("quorum", page => page.GotoAsync("/scenarios/quorum")),
        ("search", page => page.GotoAsync("/search?q=fencing+token")),
        ("mocks", page => page.GotoAsync("/mock")),
    ];

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var assembly = Path.Combine(await Build(cancel), "Interview.Web.dll");
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await Chromium.Launch(playwright);
        var runs = new List<(TimeSpan Start, Visit First, Visit Second)>();
        for (var i = 0; i < Starts; i++)
        {
            await using var app = await AppProcess.StartForDevelopment(
                assembly, new() { ["ConnectionStrings__Interview"] = apps.NewDatabase().ConnectionString }, cancel);
            runs.Add((app.StartTime, await TakeSteps(browser, app, cancel), await TakeSteps(browser, app, cancel)));
        }

        var (start, first, second) = runs.OrderBy(run => run.First.Total).ElementAt(Starts / 2);
        var ratios = runs.Select(run => $"{run.First.Total / run.Second.Total:0.0}");
        yield return new Figure("a Debug build with a new database, until it listens", $"{start.TotalSeconds:0.0} s");
        yield return new Figure("the first visit", first.Describe());
        yield return new Figure("the second visit", second.Describe());
        yield return new Figure("first against second, for each start", $"{string.Join(", ", ratios)} times");
    }

    /// <summary>Returns the folder of a Debug build.</summary>
    private static async Task<string> Build(CancellationToken cancel)
    {
        if (Environment.GetEnvironmentVariable("BUILT_APP") is { Length: > 0 } built)
        {
            return built;
        }

        var project = Path.Combine(PublishedApps.Root, "src", "Interview.Web");
        await Tool.Run("dotnet", ["build", project, "-v", "quiet", "--nologo"], cancel);
        return Path.Combine(project, "bin", "Debug", "net11.0");
    }

    private static async Task<Visit> TakeSteps(IBrowser browser, AppProcess app, CancellationToken cancel)
    {
        await using var context = await browser.NewContextAsync(new() { BaseURL = app.Address.ToString() });
        var page = await context.NewPageAsync();
        var times = new List<double>();
        var wasSearchReady = true;
        foreach (var (_, take) in Steps)
        {
            var watch = Stopwatch.StartNew();
            await take(page);
            times.Add(watch.Elapsed.TotalMilliseconds);

            var pause = Task.Delay(Pause, cancel);
            wasSearchReady &= !await page.EvaluateAsync<bool>("document.body.innerText.includes('just started')");
            await pause;
        }

        return new Visit(times, wasSearchReady);
    }

    private static async Task Press(IPage page, string button, string until)
    {
        await page.GetByRole(AriaRole.Button, new() { Name = button }).ClickAsync();
        await page.WaitForFunctionAsync("selector => document.querySelector(selector)", until);
    }

    private sealed record Visit(List<double> Ms, bool WasSearchReady)
    {
        public double Total => Ms.Sum();

        public string Describe()
        {
            var steps = string.Join(", ", Steps.Zip(Ms, (step, ms) => $"{step.Name} {ms:N0}"));
            return $"{Total:N0} ms: {steps}{(WasSearchReady ? "" : "; search wasn't ready")}";
        }
    }
}
