using Interview.Questions.Tests;

namespace Interview.Tool.Tests;

public sealed class BankTests(EmptyMachine machine) : IDisposable
{
    private const string File = "questions/replication/overlap.md";

    private readonly ContentFolder _bank = new ContentFolder().Write(File, Samples.SingleChoice);

    public void Dispose() => _bank.Dispose();

    [Fact]
    public async Task Lint_of_a_good_folder_finds_nothing()
    {
        var ended = await machine.Interview(machine.WorkFolder, "lint", "--content", _bank.Path);

        Assert.Equal(new Ended(0, "Questions: 1, quizzes: 0, errors: 0.\n", ""), ended);
    }

    [Fact]
    public async Task Lint_names_a_fault_with_its_line()
    {
        _bank.Write(File, Samples.SingleChoice.Replace("level: 3", "level: 7", StringComparison.Ordinal));

        var ended = await machine.Interview(machine.WorkFolder, "lint", "--content", _bank.Path);

        Assert.Equal(1, ended.ExitCode);
        Assert.StartsWith($"{File}:6: The value of level is \"7\".", ended.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(".")]
    [InlineData("..")]
    public async Task A_bank_in_the_current_folder_is_the_one_that_is_meant(string folder)
    {
        var ended = await machine.Interview(Path.GetFullPath(folder, _bank.Path), "coverage");

        Assert.StartsWith("replication: topics 1, questions 1,", ended.Output, StringComparison.Ordinal);
        Assert.Equal("", ended.Error);
    }

    [Fact]
    public async Task An_exercise_that_comes_with_the_tool_is_judged_in_any_folder()
    {
        _bank.Write("mine.py", "class BlockingQueue:\n    pass\n");

        var ended = await machine.Interview(_bank.Path, "judge", "blocking-queue", "mine.py", "--json");

        Assert.Equal((1, ""), (ended.ExitCode, ended.Error));
        Assert.StartsWith("{\"verdict\": \"broken\", \"states\": ", ended.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Elsewhere_it_is_the_bank_that_comes_with_the_tool_and_a_line_says_so()
    {
        var ended = await machine.Interview(machine.WorkFolder, "coverage");

        Assert.InRange(ended.Output.Split('\n').Length, 5, int.MaxValue);
        Assert.Equal("Using the questions that come with interview. Choose others with --content.\n", ended.Error);
    }
}
