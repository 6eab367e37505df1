using System.IO.Compression;

namespace Interview.Cli.Tests;

public sealed class ExchangeTests : IDisposable
{
    private const string Aiken = "What do both sets share?\nA) Nothing\nB) One replica\nANSWER: B\n";

    private readonly ContentFolder _folder = new ContentFolder()
        .Write("questions/replication/overlap.md", Samples.SingleChoice)
        .Write("questions/replication/number.md", Samples.Numeric);

    private string Subject => Path.Combine(_folder.Path, "questions", "replication");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Export_says_what_the_format_cannot_hold_and_ends_with_2()
    {
        var result = await Cli.Run(_folder.Path, "export", "--content", ".", "--out", "all.aiken");

        Assert.Equal(2, result.ExitCode);
        var lines = result.Output.Split('\n');
        Assert.Equal("Aiken: replication/number is of the kind numeric and was skipped.", lines[0]);
        Assert.Contains("Aiken doesn't support tags, topics and levels: replication/overlap is affected.", lines);
        Assert.Equal("Questions written: 1, skipped: 1.", lines[^2]);
    }

    [Fact]
    public async Task What_is_exported_without_loss_is_imported_without_a_gap()
    {
        var export = await Cli.Run(
            _folder.Path, "export", "--content", ".", "--out", "all.csv", "--topic", "replication/quorum");
        var import = await Cli.Run(_folder.Path, "import", "all.csv", "--to", "questions/replication", "--replace");

        Assert.Equal(new CliResult(0, "Questions written: 2, skipped: 0.\n", ""), export);
        Assert.Equal(new CliResult(0, "Questions written: 2, problems to fix in them: 0.\n", ""), import);
    }

    [Fact]
    public async Task Import_lists_the_gaps_that_people_have_to_fill_with_their_lines()
    {
        _folder.Write("quiz.txt", Aiken);

        var result = await Cli.Run(
            _folder.Path, "import", "quiz.txt", "--format", "aiken", "--to", Subject, "--topic", "replication/quorum");

        Assert.Equal(0, result.ExitCode);
        Assert.Contains("share.md:6: The key \"level\" has no value.", result.Output, StringComparison.Ordinal);
        Assert.Contains(
            "share.md:12: This wrong option names no misconception.", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_prompt_with_its_answer_is_written_only_on_request()
    {
        _folder.Write("list.txt", "- Why log?\n- Why lock? (Expected: races)\n");

        var held = await Cli.Run(_folder.Path, "import", "list.txt", "--to", Subject);

        Assert.Equal(2, held.ExitCode);
        Assert.Matches("list.txt:2: .* was held back. The prompt seems to contain its answer", held.Output);
        Assert.Empty(Directory.GetFiles(Subject, "why-lock*"));

        await Cli.Run(_folder.Path, "import", "list.txt", "--to", Subject, "--replace", "--include-held");

        Assert.Single(Directory.GetFiles(Subject, "why-lock*"));
    }

    [Fact]
    public async Task A_question_that_cannot_be_read_is_named_and_the_others_are_written()
    {
        _folder.Write("quiz.aiken", Aiken + "\nAnd this?\nA) One\n");

        var result = await Cli.Run(_folder.Path, "import", "quiz.aiken", "--to", Subject);

        Assert.Equal(2, result.ExitCode);
        Assert.StartsWith("quiz.aiken:7: and-this.md was held back.", result.Output, StringComparison.Ordinal);
        Assert.Equal(3, Directory.GetFiles(Subject).Length);
    }

    [Fact]
    public async Task A_file_without_a_question_changes_nothing_and_says_why()
    {
        _folder.Write("quiz.aiken", "And this?\nA) One\n\nOr this?\nANSWER: A\n");

        var result = await Cli.Run(_folder.Path, "import", "quiz.aiken", "--to", Subject);

        Assert.Equal(1, result.ExitCode);
        Assert.Equal(
            2, result.Error.Split('\n').Count(line => line.Contains("was held back. Th", StringComparison.Ordinal)));
        Assert.Contains("Nothing was written.", result.Error, StringComparison.Ordinal);
        Assert.Equal(2, Directory.GetFiles(Subject).Length);
    }

    [Fact]
    public async Task A_file_that_is_there_is_replaced_only_on_request_and_a_dry_run_writes_nothing()
    {
        _folder.Write("one.md", Samples.SingleChoice.Replace("What do", "What would", StringComparison.Ordinal));

        var refused = await Cli.Run(_folder.Path, "import", "one.md", "--to", Subject);
        var tried = await Cli.Run(_folder.Path, "import", "one.md", "--to", Subject, "--dry-run", "--replace");

        Assert.Equal(1, refused.ExitCode);
        Assert.Contains("questions/replication/overlap.md already exists.", refused.Error, StringComparison.Ordinal);
        Assert.Contains("questions/replication/overlap.md would be written.", tried.Output, StringComparison.Ordinal);
        Assert.Equal(
            Samples.SingleChoice.ReplaceLineEndings("\n"),
            await File.ReadAllTextAsync(Path.Combine(Subject, "overlap.md"), TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData("caching/basics", "queues/basics")]
    [InlineData("租约-intro", "锁-intro")]
    [InlineData(
        "clocks/what-happens-to-a-lease-when-the-clock-of-its-holder-stops",
        "clocks/what-happens-to-a-lease-when-the-clock-of-its-holder-jumps")]
    public Task Different_ids_that_give_the_same_file_name_replace_nothing(string first, string second) =>
        AssertBothAreKept(
            $"---\nid: {first}\nkind: open\n---\n\nWhy renew?\n", $"---\nid: {second}\nkind: open\n---\n\nWhy wait?\n");

    [Theory]
    [InlineData("What failed?\n\n> lease expired", "What failed?\n\n> disk full")]
    [InlineData("Steps:\n\n1. Read\n2. Write\n\nIs it safe?", "Steps:\n\n1. Read\n2. Write\n\nIs it fast?")]
    [InlineData("Is it safe?\n\n1. Lock\n2. Write", "Is it safe?\n\n1. Lock\n2. Sleep")]
    public Task Prompts_that_only_start_alike_replace_nothing(string first, string second) => AssertBothAreKept(
        $"---\ntitle: Review\nkind: open\n---\n\n{first}\n", $"---\ntitle: Review\nkind: open\n---\n\n{second}\n");

    [Theory]
    [InlineData("::Question 1::What ends? {=A lease ~A lock}", "::Question 1::What grows? {=A token ~A lock}")]
    [InlineData("Which is true? {=Leases end ~Locks end}", "Which is true? {=Tokens grow ~Tokens shrink}")]
    [InlineData("什么是租约? {}", "什么是锁? {}")]
    public async Task Another_question_with_the_same_title_gets_a_file_of_its_own(string first, string second)
    {
        _folder.Write("first.gift", first).Write("second.gift", second);
        var subject = Path.Combine(_folder.Path, "questions", "clocks");
        await Cli.Run(_folder.Path, "import", "first.gift", "--to", subject);

        var added = await Cli.Run(_folder.Path, "import", "second.gift", "--to", subject);
        var refused = await Cli.Run(_folder.Path, "import", "second.gift", "--to", subject);
        var replaced = await Cli.Run(_folder.Path, "import", "second.gift", "--to", subject, "--replace");

        Assert.Equal((0, 1, 0), (added.ExitCode, refused.ExitCode, replaced.ExitCode));
        Assert.Contains(".md is another question, so this one is ", added.Output, StringComparison.Ordinal);
        Assert.Contains("-2.md already exists.", refused.Error, StringComparison.Ordinal);
        var texts = Directory.GetFiles(subject).Select(file => File.ReadAllText(file).Split("---\n")[^1]);
        Assert.Equal(2, texts.Distinct(StringComparer.Ordinal).Count());
        Assert.Equal(2, Directory.GetFiles(subject).Length);
    }

    [Fact]
    public async Task A_picture_is_written_beside_its_question()
    {
        _folder.Write(
            "quiz.gift", "[html]Who leads? <img src\\='data\\:image/svg+xml,%3Csvg/%3E' alt\\='A ring'> {}");

        var result = await Cli.Run(_folder.Path, "import", "quiz.gift", "--to", Subject);

        Assert.Equal(0, result.ExitCode);
        Assert.DoesNotContain("is broken", result.Output, StringComparison.Ordinal);
        Assert.Equal("<svg/>", await File.ReadAllTextAsync(
            Assert.Single(Directory.GetFiles(Subject, "*.svg")), TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_picture_goes_along_with_its_question()
    {
        const string Picture = "![A ring](/pictures/replication/ring.png)";
        _folder.Write("questions/replication/ring.png", "a picture")
            .Write("questions/replication/overlap.md", Samples.SingleChoice.Replace(
                "## Why", $"## Why\n\n{Picture}", StringComparison.Ordinal));

        var result = await Cli.Run(
            _folder.Path, "export", "--content", ".", "--out", "all.zip", "--format", "markdown");

        Assert.Equal(0, result.ExitCode);
        Assert.Contains("pictures/replication/ring.png", EntriesOf("all.zip"));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_large_file_is_announced()
    {
        _folder.Write("quiz.gift", string.Concat(Enumerable.Repeat("Do two majorities share a node? {T}\n\n", 40_000)));

        var result = await Cli.Run(_folder.Path, "import", "quiz.gift", "--to", Subject, "--dry-run");

        Assert.StartsWith("Reading 1 MB.\n", result.Error, StringComparison.Ordinal);
    }

    private List<string> EntriesOf(string file)
    {
        using var archive = ZipFile.OpenRead(Path.Combine(_folder.Path, file));
        return [.. archive.Entries.Select(entry => entry.FullName)];
    }

    private async Task AssertBothAreKept(string first, string second)
    {
        _folder.Write("first.md", first).Write("second.md", second);
        var subject = Path.Combine(_folder.Path, "questions", "clocks");

        await Cli.Run(_folder.Path, "import", "first.md", "--to", subject);
        await Cli.Run(_folder.Path, "import", "second.md", "--to", subject, "--replace");
        Assert.Equal(2, Directory.GetFiles(subject).Length);

        await Cli.Run(_folder.Path, "import", "second.md", "--to", subject, "--replace");
        Assert.Equal(2, Directory.GetFiles(subject).Length);
    }
}
