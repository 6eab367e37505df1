using System.Text.Json;
using Interview.Data;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Cli.Tests;

public sealed class CommandTests : IDisposable
{
    private readonly ContentFolder _folder = new ContentFolder().Write(
        "questions/replication/overlap.md", WithCheck("overlap: 1"));

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Lint_of_a_good_folder_ends_with_0()
    {
        var result = await Cli.RunProcess(_folder.Path, "lint", "--content", _folder.Path);

        Assert.Equal(new CliResult(0, "Questions: 1, quizzes: 0, errors: 0.\n", ""), result);
    }

    [Fact]
    public async Task A_backup_is_a_whole_database_and_replaces_no_file()
    {
        var copy = Path.Combine(_folder.Path, "copy.db");
        string[] backup = ["backup", copy, "--database", $"Data Source={_folder.Path}/new.db"];
        await CreateDatabase();

        var made = await Cli.Run(_folder.Path, backup);
        var again = await Cli.Run(_folder.Path, backup);
        var restored = await Cli.Run(_folder.Path, "restore", copy, "--database", $"Data Source={copy}.other");

        Assert.Equal(new CliResult(0, $"Backup saved to {copy}.\n", ""), made);
        Assert.Equal(new CliResult(1, "", $"'{copy}' already exists: choose another name.\n"), again);
        Assert.StartsWith("Backup restored.", restored.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restored_backup_says_what_it_holds()
    {
        string[] database = ["--database", $"Data Source={_folder.Path}/new.db"];
        await CreateDatabase();
        await Cli.Run(_folder.Path, ["backup", "copy.db", .. database]);

        var restored = await Cli.Run(_folder.Path, ["restore", "copy.db", .. database]);

        var previous = Assert.Single(Directory.GetFiles(_folder.Path, "new.db.before-restore-*"));
        var output = "Backup restored. Learners: 0. Answers: 0.\n"
            + $"The old database is in {previous}, which the app deletes after 30 days. To keep it, rename it.\n";
        Assert.Equal(new CliResult(0, output, ""), restored);
    }

    [Fact]
    public async Task The_folder_is_content_below_the_current_one_unless_it_is_named()
    {
        var result = await Cli.Run(Path.GetDirectoryName(_folder.Path)!, "lint");

        Assert.Equal(0, result.ExitCode);
    }

    [Fact]
    public async Task Lint_names_file_line_problem_and_advice_and_ends_with_1()
    {
        _folder.Write("questions/replication/overlap.md", Samples.SingleChoice.Replace(
            "level: 3", "level: 7", StringComparison.Ordinal));

        var result = await Cli.Run(_folder.Path, "lint", "--content", _folder.Path);

        Assert.Equal(1, result.ExitCode);
        Assert.StartsWith(
            "questions/replication/overlap.md:6: The value of level is \"7\". Write a whole number from 1 to 5.\n",
            result.Output,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Lint_finds_a_refuted_check_and_writes_json()
    {
        _folder.Write("questions/replication/overlap.md", WithCheck("overlap: 2"));

        var result = await Cli.Run(_folder.Path, "lint", "--json", "--content", _folder.Path);

        Assert.Equal(1, result.ExitCode);
        var fault = Assert.Single(JsonElement.Parse(result.Output).EnumerateArray());
        Assert.Equal(["file", "line", "problem", "advice"], fault.EnumerateObject().Select(member => member.Name));
        Assert.Equal("questions/replication/overlap.md", fault.GetProperty("file").GetString());
        Assert.Equal(7, fault.GetProperty("line").GetInt32());
    }

    [Fact]
    public async Task Check_says_what_was_proved_and_counts()
    {
        var result = await Cli.Run(_folder.Path, "check", "--content", _folder.Path);

        Assert.Equal(0, result.ExitCode);
        var lines = result.Output.Split('\n');
        Assert.Equal("replication/overlap: the key isn't checked by a run.", lines[0]);
        Assert.StartsWith("replication/overlap: holds: quorum?n=3&w=2&r=2", lines[1], StringComparison.Ordinal);
        Assert.EndsWith("overlap is 1, the file says 1", lines[1], StringComparison.Ordinal);
        Assert.Equal("Questions: 1, with a check or a drill: 1, claims that hold: 1, claims refuted: 0.", lines[2]);
    }

    [Fact]
    public async Task Check_of_a_refuted_claim_ends_with_1_and_gives_both_answers()
    {
        _folder.Write("questions/replication/overlap.md", WithCheck("overlap: 2"));

        var result = await Cli.Run(_folder.Path, "check", "--json", "--content", _folder.Path);

        Assert.Equal(1, result.ExitCode);
        var claim = Assert.Single(JsonElement.Parse(result.Output).EnumerateArray());
        Assert.Equal(
            ["question", "scenario", "fact", "expected", "actual", "holds"],
            claim.EnumerateObject().Select(member => member.Name));
        Assert.Equal(("2", "1"), (claim.GetProperty("expected").GetString(), claim.GetProperty("actual").GetString()));
        Assert.False(claim.GetProperty("holds").GetBoolean());
    }

    [Fact]
    public async Task Check_of_a_bank_with_a_fault_ends_with_1_since_a_claim_may_be_missing()
    {
        _folder.Write("questions/replication/bad.md", "nothing");

        var result = await Cli.Run(_folder.Path, "check", "--content", _folder.Path);

        Assert.Equal((1, "Errors in the bank: 1. Run lint to see them.\n"), (result.ExitCode, result.Error));
    }

    [Fact]
    public async Task Coverage_counts_a_subject_and_lists_its_gaps()
    {
        var result = await Cli.Run(_folder.Path, "coverage", "--content", _folder.Path);

        Assert.Equal(0, result.ExitCode);
        Assert.StartsWith(
            "replication: topics 1, questions 1, proved 0, kinds 1\n", result.Output, StringComparison.Ordinal);
        Assert.Contains("  replication/quorum has no guide.\n", result.Output, StringComparison.Ordinal);
    }

    [Theory, InlineData("lint"), InlineData("check")]
    public async Task A_missing_folder_is_one_line_and_1(string command)
    {
        var result = await Cli.RunProcess(_folder.Path, command, "--content", "none");

        Assert.Equal(new CliResult(1, "", "There is no content folder \"none\".\n"), result);
    }

    private static string WithCheck(string expect) => Samples.SingleChoice.Replace(
        "tags: [quorum]",
        $"check: {{ scenario: quorum, with: {{ n: 3, w: 2, r: 2 }}, expect: {{ {expect} }} }}",
        StringComparison.Ordinal);

    private async Task CreateDatabase()
    {
        await using var services = new ServiceCollection()
            .AddInterviewData(new(DatabaseProvider.Sqlite, $"Data Source={_folder.Path}/new.db;Pooling=False"))
            .BuildServiceProvider();
        await services.PrepareInterviewDatabase(TestContext.Current.CancellationToken);
    }
}
