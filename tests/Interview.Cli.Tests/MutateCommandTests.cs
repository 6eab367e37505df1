namespace Interview.Cli.Tests;

public sealed class MutateCommandTests : IDisposable
{
    private const string Survivor = "- Line 7: `self.spare = None` → `pass`.";

    private readonly ContentFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("", 1, Survivor)]
    [InlineData(Survivor, 1, "lack a reason")]
    [InlineData(Survivor + " Nothing reads\n  it.", 0, "0 survived, 1 equivalent")]
    [InlineData(Survivor + " Unused.\n- Line 1: `a` → `b`. Outdated.", 1, "Outdated.")]
    public async Task A_survivor_fails_the_command_until_it_is_listed_with_a_reason(
        string entries, int exitCode, string output)
    {
        var exercise = CodeSamples.Exercise.Replace(
            "threading.Lock()\n", "threading.Lock()\n        self.spare = None\n", StringComparison.Ordinal);
        _folder.Write(
            "questions/code/counter.md",
            entries.Length == 0 ? exercise : $"{exercise}\n\n## Equivalent mutants\n\n{entries}");

        var result = await Cli.Run(_folder.Path, "mutate", "counter", "--content", _folder.Path);

        Assert.Contains(output, result.Output, StringComparison.Ordinal);
        Assert.Equal(exitCode, result.ExitCode);
    }
}
