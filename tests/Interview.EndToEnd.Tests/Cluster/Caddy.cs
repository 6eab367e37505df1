using System.Diagnostics;
using Interview.EndToEnd.Tests.App;

namespace Interview.EndToEnd.Tests.Cluster;

/// <summary>Caddy with the single-node Caddyfile. Only its addresses and the certificate's folder differ.</summary>
internal sealed class Caddy : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("interview-caddy-");
    private ServerProcess? _process;

    public Uri HttpAddress { get; } = ServerProcess.FreeAddress();

    public Uri HttpsAddress { get; } = new UriBuilder(ServerProcess.FreeAddress()) { Scheme = "https" }.Uri;

    public string Thumbprint { get; private set; } = "";

    /// <summary>Whether it logs every request, as it does while an operator looks for a problem.</summary>
    public bool IsDebugging { get; init; }

    /// <summary>What it has logged so far.</summary>
    public string Log => _process!.GetOutput();

    /// <summary>Starts it in front of an app, with the environment variables from the Compose file.</summary>
    public async Task Start(Uri app, IReadOnlyDictionary<string, string> environment)
    {
        Thumbprint = await SelfSignedCertificate.Write(_folder.FullName);
        var shipped = await File.ReadAllTextAsync(Path.Combine(Repository.Deploy, "single-node", "Caddyfile"));
        var options = $"default_bind 127.0.0.1\nhttp_port {HttpAddress.Port}\nhttps_port {HttpsAddress.Port}";
        if (IsDebugging)
        {
            options += "\ndebug";
        }

        var file = Path.Combine(_folder.FullName, "Caddyfile");
        await File.WriteAllTextAsync(file, shipped
            .Replace("admin off", $"admin off\n{options}", StringComparison.Ordinal)
            .Replace("app:8080", app.Authority, StringComparison.Ordinal));

        var program = new ProcessStartInfo(InstalledProgram.Require("caddy"), ["run", "--config", file])
        {
            Environment = { ["XDG_DATA_HOME"] = _folder.FullName, ["XDG_CONFIG_HOME"] = _folder.FullName },
        };
        foreach (var (name, value) in environment)
        {
            program.Environment[name] = value.Replace("/certs", _folder.FullName, StringComparison.Ordinal);
        }

        _process = await ServerProcess.Start(program, HttpsAddress, Thumbprint);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await _process.Kill();
        }

        _folder.Delete(recursive: true);
    }
}
