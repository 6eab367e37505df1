namespace Interview.Tool.Tests;

public sealed class DatabaseCommandTests(EmptyMachine machine)
{
    private const string Variable = "ConnectionStrings__Interview";

    [Theory]
    [InlineData("environment.db")]
    [InlineData("setting.db", "--ConnectionStrings:Interview=Data Source=setting.db")]
    [InlineData("flag.db", "--ConnectionStrings:Interview=Data Source=setting.db", "--database=Data Source=flag.db")]
    public async Task A_backup_is_of_the_database_that_the_settings_name_unless_a_flag_does(
        string file, params string[] settings)
    {
        var ended = await machine.InterviewWith(
            Variable, "Data Source=environment.db", ["backup", "copy.db", .. settings]);

        Assert.Equal((1, ""), (ended.ExitCode, ended.Output));
        Assert.StartsWith(
            $"'{Path.Combine(machine.WorkFolder, file)}' cannot be copied to "
            + $"'{Path.Combine(machine.WorkFolder, "copy.db")}'",
            ended.Error,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_one_command_writes_to_the_database_of_the_settings_another_one_copies()
    {
        const string Connection = "Data Source=accounts.db";

        var added = await machine.InterviewWith(Variable, Connection, "add-user", "ada@example.org");
        var copied = await machine.InterviewWith(Variable, Connection, "backup", "accounts-copy.db");

        Assert.Equal(0, added.ExitCode);
        Assert.True(File.Exists(Path.Combine(machine.WorkFolder, "accounts.db")));
        Assert.Equal(
            new Ended(0, $"Backup saved to {Path.Combine(machine.WorkFolder, "accounts-copy.db")}.\n", ""), copied);
    }

    [Fact]
    public async Task A_flag_with_a_typo_stops_the_command()
    {
        var ended =
            await machine.Interview(machine.WorkFolder, "restore", "copy.db", "--databse", "Data Source=own.db");

        Assert.Equal(1, ended.ExitCode);
        Assert.Contains("\"--databse\" isn't a database setting.", ended.Error, StringComparison.Ordinal);
    }
}
