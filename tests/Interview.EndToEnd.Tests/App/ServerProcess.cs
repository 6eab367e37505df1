using System.Diagnostics;
using System.Globalization;
using Interview.Data.Tests.Databases;

namespace Interview.EndToEnd.Tests.App;

/// <summary>A program that serves HTTP on loopback, from the start until a test ends it.</summary>
internal sealed class ServerProcess
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(45);

    private readonly List<string> _output = [];
    private readonly Process _process;

    private ServerProcess(Process process)
    {
        _process = process;
        process.OutputDataReceived += RecordOutput;
        process.ErrorDataReceived += RecordOutput;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    /// <summary>Returns a URL with an unused port.</summary>
    public static Uri FreeAddress() => new($"http://127.0.0.1:{LoopbackPort.FindFree()}/");

    /// <summary>Creates a client that trusts only the given certificate, and doesn't follow redirects.</summary>
    public static HttpClient CreateClient(string? thumbprint)
    {
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false };
        handler.SslOptions.RemoteCertificateValidationCallback =
            (_, certificate, _, _) => certificate?.GetCertHashString() == thumbprint;
        return new HttpClient(handler);
    }

    /// <summary>Starts a program and waits for its health check to pass.</summary>
    public static async Task<ServerProcess> Start(ProcessStartInfo program, Uri address, string? thumbprint = null)
    {
        program.UseShellExecute = false;
        program.RedirectStandardOutput = true;
        program.RedirectStandardError = true;
        var server = new ServerProcess(
            Process.Start(program) ?? throw new InvalidOperationException($"{program.FileName} did not start."));
        await server.UntilHealthy(address, thumbprint);
        return server;
    }

    /// <summary>Kills the process with SIGKILL, so that it can't shut down cleanly.</summary>
    public async Task Kill()
    {
        var ended = _process.HasExited ? $"It ended by itself, {_process.ExitCode}:\n{GetOutput()}" : null;
        _process.Kill();
        await _process.WaitForExitAsync(CancellationToken.None);
        _process.Dispose();
        Assert.Null(ended);
    }

    /// <summary>Sends SIGTERM and waits for the process to exit.</summary>
    public async Task Stop()
    {
        using var late = new CancellationTokenSource(StopTimeout);
        using var signal = Process.Start("kill", ["-TERM", _process.Id.ToString(CultureInfo.InvariantCulture)]);
        try
        {
            await _process.WaitForExitAsync(late.Token);
        }
        catch (OperationCanceledException reason)
        {
            _process.Kill();
            throw new InvalidOperationException($"It does not stop. It said:\n{GetOutput()}", reason);
        }

        Assert.True(_process.ExitCode == 0, $"It ended with {_process.ExitCode}:\n{GetOutput()}");
        _process.Dispose();
    }

    private async Task UntilHealthy(Uri address, string? thumbprint)
    {
        using var client = CreateClient(thumbprint);
        client.BaseAddress = address;
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        var started = Stopwatch.StartNew();
        while (!await IsHealthy(client))
        {
            if (_process.HasExited || started.Elapsed > StartTimeout)
            {
                _process.Kill();
                throw new InvalidOperationException($"Nothing answers at {address}. The program said:\n{GetOutput()}");
            }

            await timer.WaitForNextTickAsync();
        }
    }

    private static async Task<bool> IsHealthy(HttpClient client)
    {
        try
        {
            using var response = await client.GetAsync(new Uri("healthz", UriKind.Relative));
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // nothing listens yet
        }
    }

    private void RecordOutput(object sender, DataReceivedEventArgs line)
    {
        lock (_output)
        {
            _output.Add(line.Data ?? "");
        }
    }

    /// <summary>Returns the process's output so far.</summary>
    public string GetOutput()
    {
        lock (_output)
        {
            return string.Join('\n', _output);
        }
    }
}
