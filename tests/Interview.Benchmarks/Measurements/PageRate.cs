using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Learners;
using Interview.Data;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures static pages per second, alternating with the empty template so that conditions match.</summary>
internal static partial class PageRate
{
    /// <summary>On one core, the JIT needs a minute of load to finish optimizing.</summary>
    private const int WarmUps = 3;
    private const int Rounds = 3;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var database = apps.NewDatabase();
        var cookies = await YearOfAnswers.Fill(apps, database, new BulkSqlite(database.ConnectionString), 1, cancel);
        Reading[] byNewVisitors = [.. ReadingPage.All.Select(page => new Reading(page, Cookie: null))];
        Reading[] byAll = [.. byNewVisitors, .. ReadingPage.All.Select(page => new Reading(page, cookies[0]))];
        foreach (var (reading, load, floor) in await Loads(apps, database, byAll, core: null, cancel))
        {
            var share = load.PerSecond / floor.PerSecond;
            yield return new Figure(
                $"{reading}",
                $"{load} ({share:0.000} of the template)")
            {
                Template = $"{floor}",
            };
        }

        var (latest, late, beside) =
            (await Loads(apps, database, byNewVisitors, core: 0, cancel)).MaxBy(item => item.Load.P99Ms);
        yield return new Figure(
            $"server on one core, the highest p99: {latest}", $"{late}")
        {
            Template = $"{beside}",
        };
    }

    private static async Task<List<(Reading Reading, Load Load, Load Floor)>> Loads(
        PublishedApps apps, DatabaseOptions database, Reading[] readings, int? core, CancellationToken cancel)
    {
        await using var template = await apps.Template(cancel, core);
        await using var interview = await apps.Interview(cancel, core: core, database: database);
        var floor = new List<Load>();
        var all = readings.Select(reading => (Reading: reading, Loads: new List<Load>())).ToList();
        for (var round = 0; round < WarmUps + Rounds; round++)
        {
            floor.Add(await Load.Measure(template.Address, cookie: null, core, cancel));
            foreach (var ((page, cookie), loads) in all)
            {
                loads.Add(await Load.Measure(new Uri(interview.Address, page.Path), cookie, core, cancel));
            }
        }

        return all.ConvertAll(item => (item.Reading, Load.Typical(item.Loads), Load.Typical(floor)));
    }

    /// <summary>A page, as a new visitor reads it, or with the cookie of someone with a year of answers.</summary>
    private sealed record Reading(ReadingPage Page, string? Cookie)
    {
        /// <inheritdoc/>
        public override string ToString() => $"{Page.Name}, {(Cookie is null ? "new visitor" : "learner")}";
    }

    /// <summary>The result of a wrk run.</summary>
    internal sealed partial record Load(double PerSecond, double P99Ms)
    {
        private const string OtherCore = "1";

        /// <summary>Returns the median result, excluding warm-ups.</summary>
        public static Load Typical(List<Load> loads) => new(
            loads.Skip(WarmUps).Select(load => load.PerSecond).Quantile(0.5),
            loads.Skip(WarmUps).Select(load => load.P99Ms).Quantile(0.5));

        public static async Task<Load> Measure(Uri page, string? cookie, int? core, CancellationToken cancel)
        {
            string[] header = cookie is null ? [] : ["-H", $"Cookie: {cookie}"];
            string[] wrk = ["wrk", "-t1", "-c16", "-d2s", "--latency", .. header, page.AbsoluteUri];
            var output = core is null
                ? await Tool.Run(wrk[0], wrk[1..], cancel)
                : await Tool.Run("taskset", ["-c", OtherCore, .. wrk], cancel);
            var (rate, late) = (RateLine.Match(output), P99Line.Match(output));
            return rate.Success && late.Success && !output.Contains("Non-2xx", StringComparison.Ordinal)
                ? new Load(Number(rate), Number(late) * Milliseconds(late.Groups["unit"].Value))
                : throw new NotMeasuredException($"wrk gives no clear figure for {page}: {output}");
        }

        /// <inheritdoc/>
        public override string ToString() => $"{PerSecond:N0} a second, p99 {P99Ms:0.0} ms";

        private static double Number(Match line) => double.Parse(line.Groups["it"].Value, CultureInfo.InvariantCulture);

        private static double Milliseconds(string unit) => unit switch { "us" => 0.001, "ms" => 1, _ => 1000 };

        [GeneratedRegex(@"Requests/sec:\s+(?<it>[\d.]+)", RegexOptions.None, 1000)]
        private static partial Regex RateLine { get; }

        [GeneratedRegex(@"99%\s+(?<it>[\d.]+)(?<unit>us|ms|s)", RegexOptions.None, 1000)]
        private static partial Regex P99Line { get; }
    }
}
