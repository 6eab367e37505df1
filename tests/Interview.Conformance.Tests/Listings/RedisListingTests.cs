using System.Globalization;
using Interview.Conformance.Tests.Servers;
using Interview.Data.Tests.Databases;

namespace Interview.Conformance.Tests.Listings;

public class RedisListingTests
{
    [Theory, Listing("lookups/redis.md#1")]
    public async Task The_price_is_cached_for_60_seconds_and_Ana_leads(string listing)
    {
        await using var server = new RedisServer();

        await AssertSetsTtl(server, "price:42", 60, () => AssertTranscript(server, listing));
    }

    [Theory, Listing("lookups/redis.md#2")]
    public async Task A_full_cache_evicts_even_a_key_without_a_TTL(string listing)
    {
        await using var server = new RedisServer();
        await using var session = await server.Connect();

        await AssertTranscript(server, listing);

        Assert.Equal([["maxmemory"], [$"{4L << 30}"]], (await session.Run("CONFIG GET maxmemory")).Rows);
        await session.Run("SET lock r1", "CONFIG SET maxmemory 1");
        Assert.Null(await session.Read("GET lock"));
    }

    [Theory, Listing("guides/partitioning/hash.md#1")]
    public async Task The_keys_hash_to_the_slots_shown(string listing)
    {
        await using var server = new RedisServer
        {
            Settings = ["--cluster-enabled", "yes", "--cluster-port", $"{LoopbackPort.FindFree()}"],
        };

        await AssertTranscript(server, listing);
    }

    [Theory, Listing("guides/concurrency/distributed-lock.md#1")]
    public async Task A_server_releases_only_its_own_lock(string listing)
    {
        await using var server = new RedisServer();
        await using var session = await server.Connect();

        await session.Run("SET invoices r2");
        Assert.Equal(["(integer) 0"], await server.RunShell(listing));
        Assert.Equal("r2", await session.Read("GET invoices"));

        await session.Run("SET invoices r1");
        Assert.Equal(["(integer) 1"], await server.RunShell(listing));
        Assert.Null(await session.Read("GET invoices"));
    }

    [Theory, Listing("guides/concurrency/lock-ttl-lease.md#1")]
    public async Task Only_the_holder_renews_a_lease(string listing)
    {
        await using var server = new RedisServer();
        await using var session = await server.Connect();

        Assert.Equal(["OK", "(integer) 1"], await server.RunShell(listing));

        await session.Run("PERSIST job");
        await AssertSetsTtl(server, "job", 12, () => server.RunShell(listing));

        await session.Run("SET job r2");
        Assert.Equal(["(nil)", "(integer) 0"], await server.RunShell(listing));
        Assert.Equal("-1", await session.Read("TTL job"));
    }

    [Theory, Listing("guides/concurrency/redlock.md#1")]
    public async Task A_master_is_set_to_sync_and_logs_a_lock_before_it_answers(string listing)
    {
        var words = listing.Split([" ", "\\\n"], StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal("redis-server", words[0]);
        await using var server = new RedisServer { Settings = words[1..] };
        await using var session = await server.Connect();
        var folder = (await session.Run("CONFIG GET dir")).Rows[1][0]!;

        await session.Run("SET invoices r1 NX");

        var log = Directory.GetFiles(folder, "*.aof", SearchOption.AllDirectories).SelectMany(File.ReadLines);
        Assert.Contains("invoices", log);
        Assert.Equal([["appendfsync"], ["always"]], (await session.Run("CONFIG GET appendfsync")).Rows);
    }

    /// <summary>Types the lines that follow a prompt into redis-cli, which must print the other lines.</summary>
    private static async Task AssertTranscript(RedisServer server, string listing)
    {
        var lines = listing.Split('\n');
        var commands = lines.Where(line => line.StartsWith('>')).Select(line => line[1..]);

        var output = await server.RunShell($"redis-cli <<'END'\n{string.Join('\n', commands)}\nEND");

        // After a slow command, redis-cli also prints a duration, such as "(0.60s)".
        Assert.Equal(
            lines.Where(line => !line.StartsWith('>')),
            output.Where(line => !line.EndsWith("s)", StringComparison.Ordinal)));
    }

    /// <summary>Compares the key's expiration with the server's clock before and after the action.</summary>
    private static async Task AssertSetsTtl(RedisServer server, string key, int ttlSeconds, Func<Task> action)
    {
        await using var session = await server.Connect();
        var before = await ReadNumber("TIME");
        await action();
        var expiration = await ReadNumber($"PEXPIRETIME {key}") / 1000;
        Assert.InRange(expiration - ttlSeconds, before, await ReadNumber("TIME"));

        async Task<long> ReadNumber(string command) =>
            long.Parse((await session.Run(command)).Rows[0][0]!, CultureInfo.InvariantCulture);
    }
}
