using Interview.Benchmarks.Apps;

namespace Interview.Benchmarks.Features;

/// <summary>The commands, each timed from the start of its process.</summary>
internal static class CommandFeatures
{
    public static async Task<FeatureTimes> Time(PublishedApps apps, Size size, CancellationToken cancel)
    {
        var times = new FeatureTimes();
        var program = await apps.Commands(cancel);
        var content = ManyQuestions.Write(apps.NewPath("content"), count: 0);
        var (questions, history) = (apps.NewPath("questions.txt"), apps.NewPath("history.txt"));
        await File.WriteAllTextAsync(questions, SampleFiles.WriteQuestions(size.Questions), cancel);
        await File.WriteAllTextAsync(history, SampleFiles.WriteHistory(size.Operations), cancel);
        var subject = Path.Combine(content, "questions", "replication");

        await Run("import", questions, "--to", subject, "--topic", "replication/quorum", "--source", "gifford-1979");
        await Run("export", "--out", apps.NewPath("bank.gift"), "--content", content);
        await Run("coverage", "--content", content);
        await Run("check", "--content", content);
        await Run("lint", "--content", content);
        await Run("history", history);
        return times;

        // A command's exit code also reports findings, such as an imported question without an explanation.
        Task Run(string command, params string[] arguments) => times.AddOnce($"`{command}`", async () =>
        {
            using var process = Tool.Start("dotnet", [program, command, .. arguments], []);
            var errors = process.StandardError.ReadToEndAsync(cancel);
            var output = await process.StandardOutput.ReadToEndAsync(cancel);
            await process.WaitForExitAsync(cancel);
            if (output.Length == 0)
            {
                throw new NotMeasuredException($"{command} failed: {await errors}");
            }
        });
    }
}
