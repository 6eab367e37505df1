using System.Diagnostics;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Crash;

/// <summary>Upgrades a database, and kills its own process after a number of writes, after printing "killed".</summary>
internal static class KilledUpgrade
{
    public static async Task Run(DatabaseOptions database, string content, DateTimeOffset now, int allowedWrites)
    {
        var services = new ServiceCollection()
            .AddSingleton<TimeProvider>(new StoppedClock(now))
            .AddSingleton(QuestionBank.Load(content))
            .AddInterviewData(database);
        new KillSwitch(writes => writes == allowedWrites, Kill).AddTo(services);
        await using var app = services.BuildServiceProvider();
        await app.PrepareInterviewDatabase();
    }

    private static void Kill()
    {
        Console.Write("killed");
        using var self = Process.GetCurrentProcess();
        self.Kill();
        self.WaitForExit();
    }

    private sealed class StoppedClock(DateTimeOffset now) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => now;
    }
}
