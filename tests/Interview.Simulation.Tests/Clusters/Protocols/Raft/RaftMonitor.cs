using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Simulation.Tests.Clusters.Protocols.Raft;

/// <summary>Checks Raft's safety invariants across a run's history, including crashes.</summary>
internal sealed class RaftMonitor(int servers)
{
    private readonly RaftProcess[] _before = new RaftProcess[servers];
    private readonly Dictionary<int, int> _leaders = [];
    private RaftLog _committed = RaftLog.Empty;
    private int _committedTerm;

    /// <summary>How many terms had a leader.</summary>
    public int Terms => _leaders.Count;

    /// <summary>How many entries were committed.</summary>
    public int Committed => _committed.LastIndex;

    /// <summary>Checks the states after a step.</summary>
    /// <returns>The name of the violated invariant, or null.</returns>
    public string? Check(ReadOnlySpan<RaftProcess> processes)
    {
        for (var i = 0; i < servers; i++)
        {
            if (!ReferenceEquals(_before[i], processes[i]))
            {
                _before[i] = processes[i];
                var server = (RaftServer)processes[i];
                if (Check(i, server) is { } broken)
                {
                    return broken;
                }

                if (!RaftSafety.HasMatchingLogs(processes))
                {
                    return "log matching";
                }
            }
        }

        return null;
    }

    private string? Check(int self, RaftServer server)
    {
        if (server.Role == RaftRole.Leader)
        {
            if (_leaders.TryAdd(server.Term, self))
            {
                if (server.Term > _committedTerm && !Has(server.Log, _committed))
                {
                    return "leader completeness";
                }
            }
            else if (_leaders[server.Term] != self)
            {
                return "election safety";
            }
        }

        var both = Math.Min(server.Commit, _committed.LastIndex);
        if (!Has(server.Log, _committed.UpTo(both)))
        {
            return "state machine safety";
        }

        if (server.Commit > _committed.LastIndex)
        {
            (_committed, _committedTerm) = (server.Log.UpTo(server.Commit), server.Term);
        }

        return null;
    }

    private static bool Has(RaftLog log, RaftLog beginning) =>
        log.LastIndex >= beginning.LastIndex && log.UpTo(beginning.LastIndex).Equals(beginning);
}
