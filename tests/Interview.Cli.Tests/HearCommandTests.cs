using System.CommandLine;

namespace Interview.Cli.Tests;

public sealed class HearCommandTests : IDisposable
{
    private const string Header = "mock,point,said,makes\n";

    internal const string Script = """
        questions:
          - id: replicas
            file: How many replicas are there?
            means: how many replicas there are
            says: Three of them.
            meets: Asks for the replicas.
        numbers:
          - { of: latency, unit: ms, from: 10, to: 20 }
        points:
          - point: Draws the write.
            model: The write goes to the leader first.
            heard: [write … leader]
          - point: Weighs speed.
            numbers: [latency]
        """;

    internal const string Table = Header + """
        lost-read,Draws the write.,Every write goes to the leader,yes
        lost-read,Draws the write.,It travels from left to right,yes
        lost-read,Draws the write.,I like the logo a lot,no
        lost-read,Draws the write.,The write goes to the leader,no
        """;

    private readonly ContentFolder _folder = new ContentFolder()
        .Write("mocks/lost-read.md", Samples.Mock)
        .Write("interviewer/answers/lost-read.yaml", Script);

    private string File => Path.Combine(_folder.Path, "hearing.csv");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void JSON_has_a_line_for_each_error_and_ends_with_the_counts()
    {
        var lines = SplitLines(Run(Table, "--json"));

        Assert.Equal(3, lines.Length);
        Assert.Equal("""{"made": 2, "heard": 1, "unmade": 2, "misheard": 1}""", lines[^1]);
    }

    [Fact]
    public void Text_names_each_error_with_its_line() => Assert.Equal(
        [
            $"{File}:3: missed: It travels from left to right (lost-read: Draws the write.)",
            $"{File}:5: misheard: The write goes to the leader (lost-read: Draws the write.)",
            "Points made: 2, heard: 1",
            "Points not made: 2, misheard: 1",
            "Recall: 50%, precision: 50%",
        ],
        SplitLines(Run(Table)));

    [Theory]
    [InlineData(Header + "lost-read,Asks for the replicas.,How many replicas are there?,yes")]
    [InlineData(Header + "lost-read,Weighs speed.,The latency is about 15 ms,yes")]
    [InlineData("Notes\r\nMakes;Said;Point;Mock\r\nTRUE;\"OK; a write goes to the leader\";draws the write;Lost-Read")]
    public void It_hears_questions_estimates_and_rows_from_a_spreadsheet(string table) => Assert.Equal(
        ["""{"made": 1, "heard": 1, "unmade": 0, "misheard": 0}"""], SplitLines(Run(table, "--json")));

    [Theory]
    [InlineData("mock,point,said", ": No row names the columns mock, point, said, and makes.")]
    [InlineData(Header + "chat,Weighs speed.,Fast,no", ":2: There is no mock \"chat\".")]
    [InlineData(Header + "lost-read,Weighs speed.,Fast,maybe", ":2: Write yes or no under \"makes\", not \"maybe\".")]
    [InlineData(
        Header + "lost-read,Speed,Fast,no",
        ":2: The mock's rubric has no point \"Speed\". The closest is: Weighs speed.")]
    public void An_invalid_table_is_rejected_with_the_cause(string table, string cause)
    {
        var result = Run(table);

        Assert.Equal((1, "", File + cause), (result.ExitCode, result.Output, result.Error.TrimEnd()));
    }

    private static string[] SplitLines(CliResult result) => result.Output.TrimEnd().Split('\n');

    private CliResult Run(string table, params string[] options)
    {
        _folder.Write("hearing.csv", table);
        using var output = new StringWriter();
        using var error = new StringWriter();
        var exitCode = CommandLine.Create().Parse(["hear", File, "--content", _folder.Path, .. options])
            .Invoke(new InvocationConfiguration { Output = output, Error = error });
        return new CliResult(exitCode, output.ToString(), error.ToString());
    }
}
