using System.Diagnostics;
using Interview.EndToEnd.Tests.App;

namespace Interview.EndToEnd.Tests.Cluster;

/// <summary>nginx with the configuration in <c>src/deploy</c>: only the addresses in it are replaced.</summary>
internal sealed class Nginx : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("interview-nginx-");
    private ServerProcess? _process;

    public Uri Address { get; } = ServerProcess.FreeAddress();

    /// <summary>The HTTPS URL, which uses a self-signed certificate.</summary>
    public Uri HttpsAddress { get; } = new UriBuilder(ServerProcess.FreeAddress()) { Scheme = "https" }.Uri;

    /// <summary>The thumbprint of that certificate.</summary>
    public string Thumbprint { get; private set; } = "";

    /// <summary>The value of <c>TRUSTED_PROXY</c>; null to leave out that file.</summary>
    public string? TrustedProxy { get; init; }

    /// <summary>The URL of the server that redirects to HTTPS.</summary>
    public Uri RedirectAddress { get; } = ServerProcess.FreeAddress();

    /// <summary>The access log and the error log so far.</summary>
    public string Log => File.ReadAllText(InFolder("access.log")) + _process!.GetOutput();

    /// <summary>Skips the test where nginx is not installed.</summary>
    public static void SkipWhereMissing() => InstalledProgram.Require("nginx");

    /// <summary>Starts nginx in front of two nodes.</summary>
    public async Task Start(Uri node1, Uri node2)
    {
        var site = await File.ReadAllTextAsync(Path.Combine(Repository.Deploy, "nginx.conf"));
        Thumbprint = await SelfSignedCertificate.Write(_folder.FullName);
        if (TrustedProxy is not null)
        {
            var template = await File.ReadAllTextAsync(Path.Combine(Repository.Deploy, "trusted-proxy.conf.template"));
            site = template.Replace("${TRUSTED_PROXY}", TrustedProxy, StringComparison.Ordinal) + site;
        }

        // One server has both variants, so the one that redirects to HTTPS needs another port.
        await File.WriteAllTextAsync(InFolder("site.conf"), site
            .Replace("#https     listen 80;", $"listen {RedirectAddress.Authority};", StringComparison.Ordinal)
            .Replace("/var/log/nginx", _folder.FullName, StringComparison.Ordinal)
            .Replace("\n#https ", "\n", StringComparison.Ordinal)
            .Replace("listen 443", $"listen {HttpsAddress.Authority}", StringComparison.Ordinal)
            .Replace("/etc/letsencrypt/live/interview.example", _folder.FullName, StringComparison.Ordinal)
            .Replace("listen 80;", $"listen {Address.Authority};", StringComparison.Ordinal)
            .Replace("node-1:8080", node1.Authority, StringComparison.Ordinal)
            .Replace("node-2:8080", node2.Authority, StringComparison.Ordinal));
        await File.WriteAllTextAsync(InFolder("nginx.conf"), Main());
        var program = new ProcessStartInfo(InstalledProgram.Require("nginx"), ["-c", InFolder("nginx.conf")]);
        _process = await ServerProcess.Start(program, Address);
    }

    /// <summary>Returns the address of the node that served the latest request containing the given text.</summary>
    public string NodeOf(string request) => File.ReadLines(InFolder("access.log"))
        .Last(line => line.Contains(request, StringComparison.Ordinal))
        .Split()[^1];

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await _process.Stop();
        }

        _folder.Delete(recursive: true);
    }

    /// <summary>Returns a generic nginx.conf that includes the site's configuration.</summary>
    private string Main() => $$"""
        daemon off;
        user {{Environment.UserName}};
        pid {{InFolder("pid")}};
        error_log stderr;
        events { worker_connections 4096; }
        http {
            access_log {{InFolder("access.log")}};
            client_body_temp_path {{InFolder("body")}};
            proxy_temp_path {{InFolder("proxy")}};
            fastcgi_temp_path {{InFolder("fastcgi")}};
            uwsgi_temp_path {{InFolder("uwsgi")}};
            scgi_temp_path {{InFolder("scgi")}};
            include {{InFolder("site.conf")}};
        }
        """;

    private string InFolder(string name) => Path.Combine(_folder.FullName, name);
}
