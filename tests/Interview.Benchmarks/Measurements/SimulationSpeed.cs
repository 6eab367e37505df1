using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using BenchmarkDotNet.Configs;
using BenchmarkDotNet.Diagnosers;
using BenchmarkDotNet.Jobs;
using BenchmarkDotNet.Loggers;
using BenchmarkDotNet.Reports;
using BenchmarkDotNet.Running;
using BenchmarkDotNet.Toolchains.InProcess.Emit;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Library;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Models;
using Interview.Simulation.Scenarios;

namespace Interview.Benchmarks.Measurements;

/// <summary>How fast the simulation library searches, runs and checks, and what it allocates.</summary>
internal static class SimulationSpeed
{
    private const int Runs = 5;
    private static readonly Type[] Benchmarks =
        [typeof(SearchBenchmarks), typeof(ClusterBenchmarks), typeof(HistoryBenchmarks)];

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var config = ManualConfig.CreateEmpty()
            .AddJob(Job.ShortRun.WithToolchain(InProcessEmitToolchain.Instance))
            .AddDiagnoser(MemoryDiagnoser.Default)
            .AddLogger(NullLogger.Instance)
            .WithArtifactsPath(apps.NewPath("benchmarks"));
        foreach (var type in Benchmarks)
        {
            cancel.ThrowIfCancellationRequested();
            foreach (var report in BenchmarkRunner.Run(type, config).Reports)
            {
                yield return FigureOf(report);
            }
        }

        yield return TableSize();
        yield return SlowestScenario();
        await Task.CompletedTask;
    }

    private static Figure FigureOf(BenchmarkReport report)
    {
        var method = report.BenchmarkCase.Descriptor.WorkloadMethod;
        var work = method.GetCustomAttribute<WorkAttribute>()!;
        if (report.ResultStatistics is not { } statistics)
        {
            throw new NotMeasuredException($"{method.Name} did not run to its end.");
        }

        var amount = (long)method.Invoke(Activator.CreateInstance(method.DeclaringType!), [])!;
        var allocated = report.GcStats.GetBytesAllocatedPerOperation(report.BenchmarkCase) ?? 0;
        var (ms, rate) = (statistics.Median / 1e6, amount / statistics.Median * 1e9);
        return new Figure(
            report.BenchmarkCase.Descriptor.WorkloadMethodDisplayInfo.Trim('\''),
            $"{amount:N0} {work.Unit} in {ms:N1} ms: {rate:N0} a second, {allocated / 1e6:N1} MB allocated");
    }

    private static Figure TableSize()
    {
        var found = Explorer.Search(new TwoPhaseCommit(7), [], new ExploreOptions(), CancellationToken.None);
        var bytes = (double)found.TableBytes / found.Distinct;
        return new Figure(
            "search: two-phase commit, 7 managers, memory of the states found",
            $"{bytes:0.0} bytes a state");
    }

    private static Figure SlowestScenario()
    {
        var times = ScenarioCatalog.All.Select(scenario => (scenario.Id, Ms: Median(scenario))).ToArray();
        var slowest = times.MaxBy(time => time.Ms);
        return new Figure(
            $"{times.Length} scenarios with their default settings",
            $"median {times.Select(time => time.Ms).Quantile(0.5):0.0} ms, slowest {slowest.Ms:0.0} ms ({slowest.Id})");
    }

    private static double Median(IScenario scenario)
    {
        var settings = Settings.Read(scenario, string.Empty).Settings;
        return Enumerable.Range(0, Runs).Select(seed =>
        {
            var watch = Stopwatch.StartNew();
            scenario.Run(settings, (ulong)seed);
            return watch.Elapsed.TotalMilliseconds;
        }).ToArray().Quantile(0.5);
    }
}
