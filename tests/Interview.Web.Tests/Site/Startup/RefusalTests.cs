using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Interview.Questions.Tests;
using Interview.Web.Site.Hosting;
using Microsoft.Extensions.Configuration;

namespace Interview.Web.Tests.Site.Startup;

public sealed class RefusalTests : IDisposable
{
    private const string Secret = "not-for-a-terminal";

    private readonly string _folder = Directory.CreateTempSubdirectory("interview-start-").FullName;

    // A one-question bank loads quickly, and few of these tests depend on content.
    private readonly ContentFolder _bank =
        new ContentFolder().Write("questions/replication/overlap.md", Samples.SingleChoice);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Database => $"--ConnectionStrings:Interview=Data Source={Path.Combine(_folder, "interview.db")}";

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        _bank.Dispose();
    }

    [Fact]
    public async Task A_content_folder_that_is_missing_is_named() =>
        await Refuses(Path.Combine(_folder, "missing"), Database, $"--Content:Path={Path.Combine(_folder, "missing")}");

    [Fact]
    public async Task A_content_folder_that_is_not_set_is_said() =>
        await Refuses("Content:Path is empty", Database, "--Content:Path=");

    [Fact]
    public async Task A_content_folder_without_questions_is_named() =>
        await Refuses($"\"{_folder}\"; there is no folder \"questions\"", Database, $"--Content:Path={_folder}");

    [Theory]
    [InlineData("Authority", "login.example.com")]
    [InlineData("Authority", "http://login.example.com")]
    [InlineData("Authority", "")]
    [InlineData("TokenEndpoint", "/token")]
    public async Task An_address_of_a_provider_that_is_none_is_named(string setting, string address) =>
        await Refuses(
            $"Providers:Company:{setting} is \"{address}\"; it should look like https://",
            Database,
            "--Providers:Company:ClientId=interview",
            "--Providers:Company:ClientSecret=secret",
            $"--Providers:Company:{setting}={address}");

    [Theory, InlineData("Site:HstsIncludeSubDomains"), InlineData("Site:RequireSecondFactor")]
    public async Task A_switch_that_is_neither_on_nor_off_is_named(string setting) =>
        await Refuses($"{setting} is \"yes\"", Database, $"--{setting}=yes");

    [Theory, InlineData("0"), InlineData("a year")]
    public async Task A_retention_that_is_no_number_of_days_is_named(string days) =>
        await Refuses($"Retention:VisitorDays is \"{days}\"", Database, $"--Retention:VisitorDays={days}");

    [Theory, InlineData("localhost"), InlineData("localhost:none"), InlineData("http://localhost:3310")]
    public async Task A_virus_scanner_that_has_no_address_is_named(string address) =>
        await Refuses($"Uploads:VirusScanner is \"{address}\"", Database, $"--Uploads:VirusScanner={address}");

    [Fact]
    public async Task A_settings_file_that_is_no_JSON_is_named_with_the_line()
    {
        var file = Path.Combine(_folder, "appsettings.json");
        await File.WriteAllTextAsync(file, "{\n  \"Site\": {\n", Cancel);

        var failure = Assert.Throws<InvalidDataException>(() => new ConfigurationBuilder().AddJsonFile(file).Build());

        var line = StartupFailure.Explain(failure)!;
        Assert.Contains(file, line, StringComparison.Ordinal);
        Assert.Contains("LineNumber: ", line, StringComparison.Ordinal);
        Assert.DoesNotContain("\n", line, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Mail:From is \"\"", "--Mail:Host=smtp.example", "--Mail:From=")]
    [InlineData("Mail:Port is \"many\"", "--Mail:Host=smtp.example", "--Mail:Port=many")]
    [InlineData("Site:Address is empty", "--Mail:Host=smtp.example", "--Mail:From=interview@example.org")]
    [InlineData("Site:Address is \"interview\"", "--Site:Address=interview")]
    public async Task A_mail_setting_that_cannot_be_used_is_named(string says, params string[] settings) =>
        await Refuses(says, [Database, .. settings]);

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_database_file_that_is_no_database_is_named()
    {
        var notes = Path.Combine(_folder, "notes.txt");
        await File.WriteAllTextAsync(notes, new string('x', 5000), Cancel);

        await Refuses("notes.txt' isn't a SQLite database", $"--ConnectionStrings:Interview=Data Source={notes}");
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_database_that_cannot_be_written_is_named() =>
        await Refuses($"'{_folder}' cannot be opened", $"--ConnectionStrings:Interview=Data Source={_folder}");

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_folder_that_cannot_be_made_for_the_database_is_named()
    {
        var file = Path.Combine(_folder, "file");
        await File.WriteAllTextAsync(file, "", Cancel);

        await Refuses(
            "The folder of the database file", $"--ConnectionStrings:Interview=Data Source={file}/interview.db");
    }

    [Theory]
    [InlineData("Oracle")]
    [InlineData("7")]
    [InlineData("")]
    public async Task A_kind_of_database_that_is_not_known_is_said_with_those_that_are(string kind) =>
        await Refuses($"is \"{kind}\"; it can be Sqlite or PostgreSQL.", $"--Database:Provider={kind}");

    [Fact]
    public async Task A_connection_string_that_is_not_set_is_said() =>
        await Refuses("ConnectionStrings:Interview is empty", "--ConnectionStrings:Interview=");

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_PostgreSQL_server_that_cannot_be_reached_is_named() =>
        await Refuses(
            "PostgreSQL at 127.0.0.1:1 cannot be reached",
            "--Database:Provider=PostgreSQL",
            $"--ConnectionStrings:Interview=Host=127.0.0.1;Port=1;Database=interview;Username=me;Password={Secret}");

    [Fact]
    [Trait("Category", "Slow")]
    public async Task An_address_that_is_taken_is_named()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var port = ((IPEndPoint)other.LocalEndpoint).Port.ToString(CultureInfo.InvariantCulture);

        await Refuses(port, Database, $"--urls=http://127.0.0.1:{port}");
    }

    [Theory]
    [InlineData("no-address")]
    [InlineData("http://127.0.0.1:99999")]
    [InlineData("ftp://127.0.0.1:0")]
    [InlineData("http://127.0.0.1:0/below")]
    [Trait("Category", "Slow")]
    public async Task An_address_that_is_none_is_said(string address) =>
        await Refuses("Choose another URL", Database, $"--urls={address}");

    private async Task Refuses(string says, params string[] settings)
    {
        using var app = AppProcess.Start(
            AppProcess.Program, ["--urls=http://127.0.0.1:0", $"--Content:Path={_bank.Path}", .. settings]);
        var output = app.StandardOutput.ReadToEndAsync(Cancel);
        var line = await app.StandardError.ReadToEndAsync(Cancel);
        await app.WaitForExitAsync(Cancel);

        Assert.Equal(1, app.ExitCode);
        Assert.StartsWith("Interview cannot start: ", line, StringComparison.Ordinal);
        Assert.Contains(says, line, StringComparison.Ordinal);
        Assert.Single(line.TrimEnd('\n').Split('\n'));
        Assert.DoesNotContain(Secret, line + await output, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", await output, StringComparison.Ordinal);
    }
}
