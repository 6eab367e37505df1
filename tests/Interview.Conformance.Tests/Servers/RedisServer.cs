using Interview.Data.Tests.Databases;

namespace Interview.Conformance.Tests.Servers;

/// <summary>A throwaway Redis on loopback. Using it starts it, or skips the test if it's not installed.</summary>
/// <remarks>It starts quickly, so a test that flushes or configures Redis should create its own.</remarks>
public sealed class RedisServer : IAsyncDisposable
{
    private readonly ServerProcess _process = new("redis");
    private readonly Lazy<Task<int>> _port;

    public RedisServer()
    {
        _port = new(Start);
    }

    /// <summary>Additional command-line arguments.</summary>
    internal string[] Settings { get; init; } = [];

    public ValueTask DisposeAsync() => _process.DisposeAsync();

    internal async Task<Version> GetVersion()
    {
        await using var session = await Connect();
        return Version.Parse((await session.Read("EVAL 'return redis.REDIS_VERSION' 0"))!);
    }

    internal async Task<Session> Connect() => new RedisSession(Executables.Require("redis-cli"), await _port.Value);

    /// <summary>Runs a shell script whose redis-cli talks to this server. Returns what a terminal shows.</summary>
    internal async Task<string[]> RunShell(string script)
    {
        var client = Executables.Require("redis-cli");
        var output = await Executables.Run(Executables.Require("bash"), "-ec", $$"""
            redis-cli() { '{{client}}' -h 127.0.0.1 -p {{await _port.Value}} --no-raw "$@"; }
            {{script}}
            """);
        return output.TrimEnd().Split('\n');
    }

    private async Task<int> Start()
    {
        var port = LoopbackPort.FindFree();
        await _process.Start(
            Executables.Require("redis-server"),
            ["--save", "", .. Settings, "--bind", "127.0.0.1", "--port", $"{port}", "--dir", _process.Folder],
            "Ready to accept connections");
        return port;
    }
}
