using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Interview.Benchmarks.Apps;

/// <summary>A server process on a free loopback port. Disposing stops the process.</summary>
internal sealed class AppProcess : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private readonly Process _process;

    private AppProcess(Process process, Uri address, TimeSpan startTime)
    {
        _process = process;
        Address = address;
        StartTime = startTime;
    }

    public Uri Address { get; }

    /// <summary>The time from process start to the first page.</summary>
    public TimeSpan StartTime { get; }

    public int Id => _process.Id;

    /// <summary>The resident memory, in bytes.</summary>
    public long ResidentBytes
    {
        get
        {
            _process.Refresh();
            return _process.WorkingSet64;
        }
    }

    /// <summary>The total CPU time across all cores.</summary>
    public TimeSpan ProcessorTime
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime;
        }
    }

    /// <summary>Forces a garbage collection and returns the resident memory, in bytes.</summary>
    public async Task<long> MeasureMemoryAfterCollection(CancellationToken cancel)
    {
        await ForcedCollection.Collect(Id, cancel);
        return ResidentBytes;
    }

    /// <summary>Starts a published app as production does, and waits for the first page.</summary>
    /// <param name="assembly">The published assembly.</param>
    /// <param name="core">The only core to run on, or null.</param>
    /// <param name="settings">Its configuration, as environment variables.</param>
    public static Task<AppProcess> Start(
        string assembly, int? core, Dictionary<string, string> settings, CancellationToken cancel)
    {
        settings["ASPNETCORE_ENVIRONMENT"] = "Production";
        settings["DOTNET_gcServer"] = "0"; // as in the Dockerfile
        settings["DOTNET_GCgen0size"] = "0x1000000";
        settings["STATE_DIRECTORY"] = "/var/lib/interview"; // a server, although it listens only on loopback
        return Start(assembly, core, settings, LoadFirstPage, cancel);
    }

    /// <summary>Starts a Debug build as <c>dotnet run</c> does, and waits only until it listens.</summary>
    public static Task<AppProcess> StartForDevelopment(
        string assembly, Dictionary<string, string> settings, CancellationToken cancel)
    {
        settings["ASPNETCORE_ENVIRONMENT"] = "Development";
        return Start(assembly, core: null, settings, Connect, cancel);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        Tool.End(_process);
        _process.Dispose();
        return ValueTask.CompletedTask;
    }

    private static async Task<AppProcess> Start(
        string assembly,
        int? core,
        Dictionary<string, string> settings,
        Func<Uri, CancellationToken, Task> probe,
        CancellationToken cancel)
    {
        var address = new Uri($"http://127.0.0.1:{FreePort().ToString(CultureInfo.InvariantCulture)}");
        settings["ASPNETCORE_CONTENTROOT"] = Path.GetDirectoryName(assembly)!; // has the files that pages load
        settings["ASPNETCORE_URLS"] = address.GetLeftPart(UriPartial.Authority);
        var watch = Stopwatch.StartNew();
        var process = core is { } only
            ? Tool.Start("taskset", ["-c", only.ToString(CultureInfo.InvariantCulture), "dotnet", assembly], settings)
            : Tool.Start("dotnet", [assembly], settings);

        // Drain the output, because a full pipe would block the process.
        process.OutputDataReceived += (_, _) => { };
        process.ErrorDataReceived += (_, line) => Console.Error.Write(line.Data is { } text ? text + '\n' : "");
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        try
        {
            await WaitUntilUp(process, stop => probe(address, stop), cancel);
            return new AppProcess(process, address, watch.Elapsed);
        }
        catch
        {
            Tool.End(process);
            process.Dispose();
            throw;
        }
    }

    private static async Task WaitUntilUp(
        Process process, Func<CancellationToken, Task> probe, CancellationToken cancel)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        enough.CancelAfter(StartTimeout);
        while (!process.HasExited)
        {
            try
            {
                await probe(enough.Token);
                return;
            }
            catch (Exception refused) when (refused.GetBaseException() is SocketException)
            {
                await Task.Delay(PollInterval, enough.Token);
            }
        }

        throw new NotMeasuredException("The server ended before its first page.");
    }

    private static async Task LoadFirstPage(Uri address, CancellationToken cancel)
    {
        using var client = new HttpClient();
        using var page = await client.GetAsync(address, cancel);
        page.EnsureSuccessStatusCode();
    }

    private static async Task Connect(Uri address, CancellationToken cancel)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, address.Port, cancel);
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
