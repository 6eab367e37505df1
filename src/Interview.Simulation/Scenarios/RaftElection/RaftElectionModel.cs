using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Elections;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>One group of servers before an election, under the settings of the scenario <c>raft-election</c>.</summary>
/// <param name="Logs">The log of each server, S1 first.</param>
/// <param name="FirstUp">The zero-based index of the first live server: 1 if S1 is down.</param>
/// <param name="Timeouts">The timeouts of the servers that are up.</param>
/// <param name="DelayMs">How long every message takes, in milliseconds.</param>
/// <param name="Candidate">The zero-based index of the server whose possible votes are counted.</param>
internal sealed record RaftElectionModel(
    ImmutableArray<RaftLog> Logs, int FirstUp, ElectionTimeouts Timeouts, int DelayMs, int Candidate)
{
    public const int ShortestMs = 150;

    /// <summary>The share of split votes that elections must stay below.</summary>
    private const double MaxSplitRate = .01;

    private static readonly ImmutableArray<RaftLog> DifferentLogs =
    [
        RaftLog.OfTerms(1, 1, 2, 4), RaftLog.OfTerms(1, 1, 2), RaftLog.OfTerms(1, 1, 2), RaftLog.OfTerms(1, 1),
        RaftLog.OfTerms(1, 1, 3), RaftLog.OfTerms(1, 1, 2), RaftLog.OfTerms(1, 1, 2),
    ];

    public int Servers => Logs.Length;

    public int Majority => RaftRules.Majority(Servers);

    /// <summary>The servers that are up, by number.</summary>
    public ImmutableArray<int> Up { get; } = [.. Enumerable.Range(FirstUp, Logs.Length - FirstUp)];

    /// <summary>The servers that can win a majority if they ask every live server.</summary>
    public ImmutableArray<int> PossibleLeaders => [.. Up.Where(server => GetVoters(server).Length >= Majority)];

    /// <summary>Whether a term has at most one leader: majorities overlap, and a server votes once per term.</summary>
    public bool OneLeader => 2 * Majority > Servers;

    public string WhyOneLeader =>
        $"A leader needs {Majority} of {Servers} votes, and two of them in one term would need {2 * Majority}.";

    /// <summary>
    /// The last index that can be committed: a majority holds the entry, and no server has a later term's entry at that
    /// index, as a later leader could have written (Raft paper, figure 8).
    /// </summary>
    public int Committed
    {
        get
        {
            var index = 0;
            while (Logs.Any(log => CountHolders(log, index + 1) >= Majority && HasNoNewerRival(log, index + 1)))
            {
                index++;
            }

            return index;
        }
    }

    public bool LeaderComplete => PossibleLeaders.All(HasAllCommitted);

    public string WhyComplete =>
        $"{Committed} entries can be committed, and every possible leader has them: {Names(PossibleLeaders)}.";

    /// <summary>The chance that the first round has no winner, with these logs and servers.</summary>
    public Explained<double> Split { get; private init; }

    public bool IsQuick => Split.Value < MaxSplitRate;

    public string WhyQuick
    {
        get
        {
            ImmutableArray<int> behind = [.. Up.Except(PossibleLeaders)];
            var result = $"With d = {DelayMs} ms and w = {ProseNumber.Of(Timeouts.WindowMs, 0)} ms, "
                + $"{ProseNumber.RoundedPercent(Split.Value, MaxSplitRate)} of the first rounds have no winner, "
                + $"{(IsQuick ? "under" : "not under")} 1%.";
            return behind.IsEmpty ? result : $"{result} With its log, {Names(behind)} can't win a round.";
        }
    }

    public static RaftElectionModel Of(Settings settings)
    {
        var servers = settings.Whole(RaftElectionScenario.Servers);
        var isEqual = settings.Text(RaftElectionScenario.Logs) == RaftElectionScenario.EqualLogs;
        var firstUp = settings.IsOn(RaftElectionScenario.LeaderIsUp) ? 0 : 1;
        var model = new RaftElectionModel(
            isEqual ? [.. Enumerable.Repeat(RaftLog.OfTerms(1, 1), servers)] : DifferentLogs[..servers],
            firstUp,
            new ElectionTimeouts(servers - firstUp, ShortestMs, settings.Whole(RaftElectionScenario.Window)),
            settings.Whole(RaftElectionScenario.Delay),
            settings.Whole(RaftElectionScenario.Candidate) - 1);
        return model with { Split = new FirstRounds(model).GetSplitProbability() };
    }

    /// <summary>
    /// Returns the live servers that would vote for a candidate, itself included, or none if it's down.
    /// </summary>
    public ImmutableArray<int> GetVoters(int candidate)
    {
        if (candidate < FirstUp)
        {
            return [];
        }

        return [.. Up.Where(voter => VotesFor(voter, candidate))];
    }

    public bool VotesFor(int voter, int candidate) =>
        RaftRules.IsUpToDate(Logs[voter], Logs[candidate].LastTerm, Logs[candidate].LastIndex);

    public static string Name(int server) => $"S{server + 1}";

    public static string Names(ImmutableArray<int> servers) =>
        servers.IsEmpty ? "none" : string.Join(' ', servers.Select(Name));

    /// <summary>Determines whether a server's log has every entry that can be committed.</summary>
    public bool HasAllCommitted(int server)
    {
        var committed = Committed;
        var holder = Logs.First(log => log.LastIndex >= committed && CountHolders(log, committed) >= Majority);
        return Logs[server].LastIndex >= committed && Logs[server].UpTo(committed).Equals(holder.UpTo(committed));
    }

    /// <summary>Counts the servers whose logs match the given log up to an index.</summary>
    private int CountHolders(RaftLog log, int index)
    {
        if (index > log.LastIndex)
        {
            return 0;
        }

        return Logs.Count(other => other.LastIndex >= index && other.UpTo(index).Equals(log.UpTo(index)));
    }

    /// <summary>Determines whether every log that differs up to an index has an earlier term at that index.</summary>
    private bool HasNoNewerRival(RaftLog log, int index) => Logs
        .Where(other => other.LastIndex >= index && !other.UpTo(index).Equals(log.UpTo(index)))
        .All(rival => rival.TermAt(index) < log.TermAt(index));
}
