using System.CommandLine;
using System.Text;
using System.Text.Json;

namespace Interview.Cli.Tests;

public sealed class JudgeCommandTests : IDisposable
{
    private readonly ContentFolder _folder =
        new ContentFolder().Write("questions/code/counter.md", CodeSamples.Exercise);

    private string File => Path.Combine(_folder.Path, "mine.py");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(CodeSamples.Holds, 0, "holds")]
    [InlineData(CodeSamples.Broken, 1, "broken")]
    [InlineData(CodeSamples.Stuck, 1, "stuck")]
    [InlineData(CodeSamples.Refused, 2, "refused")]
    [InlineData(CodeSamples.Unknown, 3, "unknown")]
    public void The_exit_code_and_the_JSON_say_the_verdict(string code, int exitCode, string verdict)
    {
        _folder.Write("mine.py", code);

        var result = Run("counter", File, "--json");

        var json = JsonElement.Parse(result.Output);
        Assert.Equal((exitCode, verdict), (result.ExitCode, json.GetProperty("verdict").GetString()));
        Assert.Equal(
            ["verdict", "states", "steps", "message"], json.EnumerateObject().Select(property => property.Name));
        Assert.Equal(exitCode == 1, json.GetProperty("steps").GetInt32() > 0);
        Assert.Equal(exitCode == 0, json.GetProperty("message").GetString()!.Length == 0);
    }

    [Fact]
    public void People_get_the_verdict_the_run_on_their_lines_and_the_named_mistake()
    {
        _folder.Write("mine.py", CodeSamples.Broken);

        var output = Run("counter", File).Output;

        Assert.StartsWith($"{File}: broken", output, StringComparison.Ordinal);
        Assert.All(
            ["An update was lost.", "A shortest run:", "state: ", $"{File}:6", "A common mistake: No lock at all."],
            words => Assert.Contains(words, output, StringComparison.Ordinal));
    }

    [Fact]
    public void An_exercise_is_a_name_an_id_or_a_file()
    {
        _folder.Write("mine.py", CodeSamples.Holds).Write("elsewhere.md", CodeSamples.Exercise);

        Assert.All(
            ["counter", CodeSamples.Id, Path.Combine(_folder.Path, "elsewhere.md")],
            exercise => Assert.Equal(0, Run(exercise, File).ExitCode));
    }

    [Fact]
    public void A_hidden_file_is_not_an_exercise()
    {
        _folder.Write("mine.py", CodeSamples.Holds).Write("questions/code/._counter.md", CodeSamples.Exercise);

        Assert.NotEqual(0, Run("._counter", File).ExitCode);
    }

    [Fact]
    public void The_installed_tool_finds_its_own_exercises_beside_another_bank()
    {
        using var other = new ContentFolder();
        _folder.Write("mine.py", CodeSamples.Holds);

        var result = Run(new Defaults { Content = other.Path, Shipped = _folder.Path }, "counter", File);

        Assert.Equal(0, result.ExitCode);
    }

    [Fact]
    public void A_file_with_its_own_check_needs_no_exercise()
    {
        _folder.Write("mine.py", "def check():\n    assert 1 == 2, 'One is not two.'\n");

        var result = Run(File);

        Assert.Equal(1, result.ExitCode);
        Assert.Contains("One is not two.", result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("utf-8", true)]
    [InlineData("utf-16", true)]
    [InlineData("utf-16BE", true)]
    public void However_an_editor_saves_it_the_result_is_the_same(string name, bool isMarked)
    {
        const string Code = $"# Zoë's café\n{CodeSamples.Broken}";
        _folder.Write("mine.py", Code);
        var clean = Run("counter", File);
        var encoding = Encoding.GetEncoding(name);

        var bytes = encoding.GetBytes(Code.ReplaceLineEndings("\r\n"));
        _folder.Write("mine.py", [.. isMarked ? encoding.GetPreamble() : [], .. bytes]);

        Assert.Equal(clean, Run("counter", File));
    }

    [Theory]
    [InlineData("counter", "missing.py", "There is no such file.")]
    [InlineData("counter", "questions", "This is a folder.")]
    [InlineData("counter", "huge.py", "The file is larger than 1 MB.")]
    [InlineData("counter", "mine.pyc", "This file isn't UTF-8 text.")]
    [InlineData("countr", "mine.py", "There is no exercise \"countr\". Choose from: counter.")]
    [InlineData("mine.py", "counter", "Expected an exercise here")]
    [InlineData("overlap", "mine.py", "This question isn't a coding exercise")]
    [InlineData("--jsn", "mine.py", "Name an exercise and your file")]
    public void What_can_not_be_judged_ends_with_2_and_names_the_cause(string exercise, string file, string cause)
    {
        _folder.Write("mine.py", CodeSamples.Holds).Write("huge.py", new byte[2 << 20]).Write("mine.pyc", [1, 0, 2])
            .Write("questions/replication/overlap.md", Samples.SingleChoice);

        var result = Run(exercise, Path.Combine(_folder.Path, file));

        Assert.Equal((2, ""), (result.ExitCode, result.Output));
        Assert.Contains(cause, result.Error, StringComparison.Ordinal);
    }

    private static CliResult Run(Defaults defaults, params string[] arguments)
    {
        using StringWriter output = new(), error = new();
        var exitCode = CommandLine.Create("", defaults).Parse(["judge", .. arguments])
            .Invoke(new InvocationConfiguration { Output = output, Error = error });
        return new CliResult(exitCode, output.ToString(), error.ToString());
    }

    private CliResult Run(params string[] arguments) => Run(new Defaults { Content = _folder.Path }, arguments);
}
