using System.Collections.Concurrent;
using System.Diagnostics;

namespace Interview.Conformance.Tests.Servers;

/// <summary>A server's process and its temporary folder. Disposing it removes both.</summary>
internal sealed class ServerProcess(string name) : IAsyncDisposable
{
    private readonly Lazy<DirectoryInfo> _folder = new(() => Directory.CreateTempSubdirectory($"interview-{name}-"));
    private Process? _process;

    public string Folder => _folder.Value.FullName;

    /// <summary>Starts the server, and waits until it logs that it's ready.</summary>
    public async Task Start(string program, string[] arguments, string readyMessage)
    {
        var log = new ConcurrentQueue<string?>();
        var ready = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _process = Executables.Start(program, arguments);
        _process.OutputDataReceived += OnLine;
        _process.ErrorDataReceived += OnLine;
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();

        using var timeout = new CancellationTokenSource(Polling.Timeout);
        await Task.WhenAny(ready.Task, _process.WaitForExitAsync(timeout.Token));
        Assert.True(ready.Task.IsCompleted, $"{program} didn't start:\n{string.Join('\n', log)}");

        void OnLine(object sender, DataReceivedEventArgs line)
        {
            log.Enqueue(line.Data);
            if (line.Data?.Contains(readyMessage, StringComparison.Ordinal) == true)
            {
                ready.TrySetResult();
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            _process.Kill(entireProcessTree: true);
            await _process.WaitForExitAsync(CancellationToken.None);
            _process.Dispose();
        }

        if (_folder.IsValueCreated)
        {
            _folder.Value.Delete(recursive: true);
        }
    }
}
