using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Traces;

namespace Interview.Playback.Steering;

/// <summary>Reconstructs the state of Raft servers from a trace.</summary>
internal sealed class RaftServers
{
    private const string Server = "server";

    private readonly HashSet<(int Index, int Term)> _committed = [];
    private readonly Dictionary<int, RaftServerView> _servers = [];

    private RaftServers(Trace trace)
    {
        foreach (var (index, lane) in trace.Lanes.Index().Where(entry => entry.Item.Role == Server))
        {
            _servers[index] = new RaftServerView(lane.Id);
        }

        foreach (var traceEvent in trace.Events.Where(traceEvent => _servers.ContainsKey(traceEvent.Lane)))
        {
            _servers[traceEvent.Lane] = ApplyEvent(_servers[traceEvent.Lane], traceEvent);
        }
    }

    /// <summary>The servers in the order of the trace.</summary>
    public static ImmutableArray<RaftServerView> ReadServers(Trace trace) =>
        [.. new RaftServers(trace)._servers.OrderBy(pair => pair.Key).Select(pair => pair.Value)];

    private RaftServerView ApplyEvent(RaftServerView server, TraceEvent traceEvent)
    {
        var next = traceEvent.Kind switch
        {
            TraceEventKind.Crash => server with { IsDown = true },
            TraceEventKind.Restart => server with { IsDown = false, Role = "follower" },
            _ => server,
        };
        foreach (var change in traceEvent.Changes)
        {
            next = change.Variable switch
            {
                "role" => next with { Role = change.Value },
                "term" => next with { Term = change.Value },
                "vote" or "voted for" => next with { Vote = change.Value },
                "log" => ReplaceLog(next, ParseTerms(change.Value)),
                "commit" => next with { Commit = int.Parse(change.Value, CultureInfo.InvariantCulture) },
                _ => next,
            };
        }

        // A server that votes for itself in a new term is a candidate, even if the trace omits its role.
        if (traceEvent.Kind == TraceEventKind.Timer && next.Vote == next.Name && next.Term != server.Term)
        {
            next = next with { Role = "candidate" };
        }

        _committed.UnionWith(next.Log.Take(next.Commit).Select((term, index) => (index, term)));
        return next;
    }

    /// <summary>The server with a new log. Entries that are no longer at their index count as lost.</summary>
    private RaftServerView ReplaceLog(RaftServerView server, ImmutableArray<int> log)
    {
        var lost = server.Log.Index()
            .Where(entry => entry.Index >= log.Length || log[entry.Index] != entry.Item)
            .Select(entry => new LostEntry(entry.Index, entry.Item, _committed.Contains((entry.Index, entry.Item))));
        return server with { Log = log, Lost = [.. server.Lost, .. lost] };
    }

    private static ImmutableArray<int> ParseTerms(string log) =>
    [
        .. log.Split(' ').Select(term => int.TryParse(term, CultureInfo.InvariantCulture, out var number) ? number : 0)
            .Where(term => term > 0),
    ];
}

/// <summary>A server at one moment.</summary>
internal sealed record RaftServerView(string Name)
{
    /// <summary>The term of each entry of its log.</summary>
    public ImmutableArray<int> Log { get; init; } = [];

    /// <summary>The entries that were removed from the server's log.</summary>
    public ImmutableArray<LostEntry> Lost { get; init; } = [];

    public string Role { get; init; } = "follower";

    public string Term { get; init; } = "–";

    /// <summary>The candidate that the server voted for in its current term.</summary>
    public string Vote { get; init; } = "–";

    /// <summary>The server's commit index.</summary>
    public int Commit { get; init; }

    public bool IsDown { get; init; }
}

/// <summary>An entry that a server has lost.</summary>
/// <param name="Index">The zero-based log index.</param>
/// <param name="WasCommitted">Whether a server had called it committed.</param>
internal sealed record LostEntry(int Index, int Term, bool WasCommitted);
