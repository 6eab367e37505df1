using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>One scripted election among five servers, under Raft's voting rules or weaker ones.</summary>
/// <remarks>Each script needs one of the rules in sections 5.2 and 5.4.1 of the Raft paper.</remarks>
public sealed class RaftVoting
{
    public const int Servers = 5;

    /// <summary>The server that restarts between the two candidates' requests.</summary>
    public const int RestartedServer = S3;

    /// <summary>In the elections with unequal logs, the index of the last committed entry.</summary>
    public const int CommitIndex = 2;

    internal const string OnDisk = "disk";
    internal const string UpToDate = "up-to-date";
    internal const string Length = "length";
    internal const string LastTerm = "last-term";
    internal const string Majority = "majority";
    internal const string Reachable = "reachable";
    internal const string Restart = "restart";
    internal const string Split = "split";
    internal const string LongerLog = "longer-log";
    internal const string ShorterLog = "shorter-log";

    private const int S1 = 0;
    private const int S2 = 1;
    private const int S3 = 2;
    private const int S4 = 3;
    private const int S5 = 4;

    private readonly Settings _settings;
    private readonly List<RaftCampaign> _campaigns = [];

    /// <summary>The latest term in which each server remembers voting.</summary>
    private readonly int[] _votedIn = new int[Servers];

    public RaftVoting(Settings settings)
    {
        _settings = settings;
        Logs = CreateLogs(Election);
        if (HasRivals)
        {
            RunRivals();
        }
        else
        {
            RunSuccessors();
        }
    }

    public IReadOnlyList<RaftLog> Logs { get; }

    public IReadOnlyList<RaftCampaign> Campaigns => _campaigns;

    /// <summary>Whether two candidates run in one term. Otherwise, S1 is down, and S5 has a stale log.</summary>
    public bool HasRivals => Election is Restart or Split;

    public bool HasRestart => Election == Restart;

    public bool PersistsVote => _settings.Text(RaftElectionScenario.VoteStorage) == OnDisk;

    /// <summary>Whether the rules are at least as strict as Raft's.</summary>
    public bool HasSafeRules => PersistsVote && LogCheck == UpToDate && WinWith != Reachable;

    public IReadOnlyList<RaftCampaign> Winners => [.. _campaigns.Where(campaign => campaign.Wins)];

    /// <summary>Whether the winner lacks the last entry that S1 committed.</summary>
    public bool LosesEntry => !HasRivals && Winners.Any(winner => !HasCommittedEntry(Logs[winner.Candidate]));

    public bool IsSafe => Winners.Count <= 1 && !LosesEntry;

    /// <summary>The result, as a sentence.</summary>
    public string Outcome => Winners switch
    {
        [] => "No candidate gets enough votes, so there's no leader.",
        [var winner] when LosesEntry => $"{Name(winner)} wins term {winner.Term} without a committed entry.",
        [var winner] => $"Only {Name(winner)} wins term {winner.Term}, and it has every committed entry.",
        [var first, .., var last] => $"Term {first.Term} has two leaders: {Name(first)} and {Name(last)}.",
    };

    private string Election => _settings.Text(RaftElectionScenario.Election);

    private string LogCheck => _settings.Text(RaftElectionScenario.LogCheck);

    private string WinWith => _settings.Text(RaftElectionScenario.WinWith);

    private static string Name(RaftCampaign campaign) => RaftElectionModel.Name(campaign.Candidate);

    private static ImmutableArray<RaftLog> CreateLogs(string election)
    {
        var behind = RaftLog.OfTerms(1);
        if (election is Restart or Split)
        {
            return [.. Enumerable.Repeat(behind, Servers)];
        }

        // With the longer log, S5 led term 2, and appended two entries that reached no one.
        var committed = election == LongerLog ? RaftLog.OfTerms(1, 3) : RaftLog.OfTerms(1, 1);
        return [committed, committed, committed, behind, election == LongerLog ? RaftLog.OfTerms(1, 2, 2) : behind];
    }

    private bool HasCommittedEntry(RaftLog log) =>
        log.LastIndex >= CommitIndex && log.TermAt(CommitIndex) == Logs[S1].TermAt(CommitIndex);

    private void RunRivals()
    {
        Campaign(S1, term: 2, S2, S3);
        if (!HasRestart)
        {
            Campaign(S5, term: 2, S4);
            return;
        }

        if (!PersistsVote)
        {
            _votedIn[RestartedServer] = 0;
        }

        Campaign(S5, term: 2, S3, S4);
    }

    private void RunSuccessors()
    {
        var term = Logs[S1].LastTerm + 1;
        Campaign(S5, term, S2, S3, S4);
        if (Winners.Count == 0)
        {
            Campaign(S2, term + 1, S3, S4, S5);
        }
    }

    private void Campaign(int candidate, int term, params int[] asked)
    {
        var granted = asked.Where(voter => _votedIn[voter] < term && Accepts(Logs[voter], Logs[candidate])).ToList();
        foreach (var voter in granted.Append(candidate))
        {
            _votedIn[voter] = term;
        }

        var needed = WinWith switch
        {
            Majority => RaftRules.Majority(Servers),
            Reachable => RaftRules.Majority(asked.Length + 1),
            _ => Servers,
        };
        _campaigns.Add(new RaftCampaign(candidate, term, asked, granted, needed));
    }

    private bool Accepts(RaftLog voter, RaftLog candidate) => LogCheck switch
    {
        UpToDate => RaftRules.IsUpToDate(voter, candidate.LastTerm, candidate.LastIndex),
        Length => candidate.LastIndex >= voter.LastIndex,
        LastTerm => candidate.LastTerm >= voter.LastTerm,
        _ => true,
    };
}
