using System.Diagnostics;
using System.Text.Json;

namespace Interview.Web.Tests.Site.Operating;

/// <summary>A real Prometheus on loopback that scrapes one app, using the files in <c>src/deploy</c>.</summary>
internal sealed class Prometheus : IAsyncDisposable
{
    private const string Listening = "msg=\"Listening on\" address=";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("interview-prometheus-");
    private readonly HttpClient _client = new();
    private Process? _process;

    /// <summary>Where the files of <c>src/deploy</c> are.</summary>
    public static string Files { get; } = Path.Combine(AppContext.BaseDirectory, "Site", "Operating");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Returns the path of a Prometheus program, or skips the test if it isn't installed.</summary>
    public static string Program(string name)
    {
        var program = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .Select(folder => Path.Combine(folder, name))
            .FirstOrDefault(File.Exists);
        Assert.SkipWhen(program is null, "Prometheus is not installed.");
        return program;
    }

    /// <summary>Starts Prometheus on a free port.</summary>
    public async Task Start(Uri app, string token)
    {
        var settings = await File.ReadAllTextAsync(Path.Combine(Files, "prometheus.yaml"), Cancel);
        await Write("prometheus.yaml", settings
            .Replace("node-1:8080, node-2:8080", $"'{app.Authority}'", StringComparison.Ordinal)
            .Replace("scrape_interval: 15s", "scrape_interval: 1s", StringComparison.Ordinal));
        await Write("interview-token", $"{token}\n");
        await Write("alerts.yaml", await File.ReadAllTextAsync(Path.Combine(Files, "alerts.yaml"), Cancel));
        string[] options =
            ["--config.file=prometheus.yaml", "--storage.tsdb.path=data", "--web.listen-address=127.0.0.1:0"];
        _process = Process.Start(new ProcessStartInfo(Program("prometheus"), options)
        {
            WorkingDirectory = _folder.FullName,
            RedirectStandardError = true,
            UseShellExecute = false,
        })!;
        var log = new List<string>();
        while (await _process.StandardError.ReadLineAsync(Cancel) is { } line)
        {
            log.Add(line);
            var address = log.Find(value => value.Contains(Listening, StringComparison.Ordinal))?.Split(Listening)[1];
            if (address is not null && log.Exists(value => value.Contains("is ready to", StringComparison.Ordinal)))
            {
                _client.BaseAddress = new Uri($"http://{address.Split(' ')[0]}");
                return;
            }
        }

        Assert.Fail(string.Join('\n', log));
    }

    /// <summary>The series that a query finds now; it fails if the query is invalid.</summary>
    public async Task<JsonElement[]> Query(string query) =>
        [.. (await Get($"query?query={Uri.EscapeDataString(query)}")).GetProperty("result").EnumerateArray()];

    /// <summary>The queries of the alert rules that it has loaded.</summary>
    public async Task<string[]> Rules() =>
    [
        .. (await Get("rules")).GetProperty("groups")[0].GetProperty("rules").EnumerateArray()
            .Select(rule => rule.GetProperty("query").GetString()!),
    ];

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        if (_process is not null)
        {
            _process.Kill();
            await _process.WaitForExitAsync(CancellationToken.None);
            _process.Dispose();
        }

        _folder.Delete(recursive: true);
    }

    private async Task<JsonElement> Get(string address) =>
        (await _client.GetFromJsonAsync<JsonElement>($"/api/v1/{address}", Cancel)).GetProperty("data");

    private Task Write(string name, string text) =>
        File.WriteAllTextAsync(Path.Combine(_folder.FullName, name), text, Cancel);
}
