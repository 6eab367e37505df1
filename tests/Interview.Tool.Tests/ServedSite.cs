using System.Diagnostics;
using System.Net;

namespace Interview.Tool.Tests;

/// <summary>The site that the installed tool serves, until it is disposed of.</summary>
internal sealed class ServedSite : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(1);

    private readonly Process _process;

    private ServedSite(Process process)
    {
        _process = process;
    }

    /// <summary>The output lines up to the site's URL.</summary>
    public List<string> Lines { get; } = [];

    /// <summary>A browser without scripts.</summary>
    public HttpClient Browser { get; private set; } = new();

    /// <summary>Starts the site on a free port and waits until it answers.</summary>
    /// <param name="cookies">The cookies from earlier visits.</param>
    /// <param name="settings">More settings.</param>
    public static async Task<ServedSite> Start(EmptyMachine machine, CookieContainer cookies, params string[] settings)
    {
        var site = new ServedSite(
            machine.StartInterview(machine.WorkFolder, ["serve", "--urls", "http://127.0.0.1:0", .. settings]));
        try
        {
            var address = await site.Address();
            var transport = new HttpClientHandler { CookieContainer = cookies, AllowAutoRedirect = false };
            site.Browser = new HttpClient(transport) { BaseAddress = address };
            return site;
        }
        catch
        {
            await site.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        Browser.Dispose();
        _process.Kill();
        await _process.WaitForExitAsync(CancellationToken.None);
        _process.Dispose();
    }

    private async Task<Uri> Address()
    {
        const string Start = "Interview is at ";
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        limit.CancelAfter(StartTimeout);
        while (await _process.StandardOutput.ReadLineAsync(limit.Token) is { } line)
        {
            Lines.Add(line);
            if (line.StartsWith(Start, StringComparison.Ordinal))
            {
                return new Uri(line[Start.Length..].Split(' ')[0]);
            }
        }

        throw new InvalidOperationException(await _process.StandardError.ReadToEndAsync(limit.Token));
    }
}
