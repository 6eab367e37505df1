using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.RaftFigure8;

/// <summary>The scripted cluster run of the <c>raft-figure8</c> scenario.</summary>
/// <param name="Before">The servers when S1 crashes, S1 first.</param>
/// <param name="Voters">The zero-based indexes of the servers that vote for S5.</param>
/// <param name="After">The servers at the end.</param>
internal sealed record RaftFigure8Story(
    ImmutableArray<RaftServer> Before,
    ImmutableArray<int> Voters,
    ImmutableArray<RaftServer> After,
    Trace Trace)
{
    private const int Servers = 5;
    private const int Client = Servers;
    private const int Server1 = 0;
    private const int Server2 = 1;
    private const int Server3 = 2;
    private const int Server4 = 3;
    private const int Server5 = 4;
    private const int OldEntryIndex = 2;
    private const int OldEntryTerm = 2;

    public RaftServer S1 => Before[Server1];

    /// <summary>Whether S1 marked the term 2 entry as committed.</summary>
    public bool IsCommitted => S1.Commit >= OldEntryIndex;

    public bool CanWin => Voters.Length >= RaftRules.Majority(Servers);

    /// <summary>How many servers hold the entry of term 2 when S1 crashes.</summary>
    public int Copies => Before.Count(HasOldEntry);

    /// <summary>Whether the term 2 entry ends up overwritten on a live server.</summary>
    public bool IsReplaced => Before.Zip(After).Any(pair => HasOldEntry(pair.First) && !HasOldEntry(pair.Second));

    /// <summary>How many servers still hold the entry of term 2 at the end.</summary>
    public int CopiesLeft => After.Count(HasOldEntry);

    public bool CommittedStays => !IsCommitted || !IsReplaced;

    public string Why => (IsCommitted, IsReplaced) switch
    {
        (true, true) => $"S1 counts {Copies} of {Servers} copies of the entry from term 2 and commits it; then "
            + $"S5 wins with {Voters.Length} votes and its entry from term 3 replaces it.",
        (true, false) =>
            $"S1 calls the entry from term 2 committed, and S5 gets {Voters.Length} of {Servers} votes, too "
            + "few to replace it.",
        (false, true) => $"S5 wins with {Voters.Length} votes and replaces the entry from term 2, which no leader had "
            + $"committed, although {Copies} of {Servers} have it.",
        _ => $"No leader called the entry from term 2 committed, and S5 gets {Voters.Length} of {Servers} votes.",
    };

    public static RaftFigure8Story Run(Settings settings)
    {
        var story = new RaftStory(RaftStory.Cluster(ReadOptions(settings))).Crash(Server5);
        RunUntilCrash(story, settings);
        var before = GetServers(story);
        story.Crash(Server1).Restart(Server5).Fire(Server5, RaftNode.ElectionTimer);
        var voters = Vote(story);
        if (voters.Length >= RaftRules.Majority(Servers))
        {
            // S2 holds the old entry and learns that its new leader does not.
            story.Exchange(Server5, Server2).Deliver(Server5, Server2);
        }

        if (settings.IsOn(RaftFigure8Scenario.Returns))
        {
            story.Restart(Server1);
            RepairLogs(story);
        }

        var after = GetServers(story);
        var result = new RaftFigure8Story(before, voters, after, story.Trace);
        if (result.CommittedStays)
        {
            return result;
        }

        return result with { Trace = result.WithViolation() };
    }

    public static bool HasCommand(Settings settings) =>
        settings.IsOn(RaftFigure8Scenario.Command) || settings.IsOn(RaftFigure8Scenario.NewEntryReaches);

    public static string Names(IEnumerable<int> servers) => string.Join(' ', servers.Select(i => $"S{i + 1}"));

    /// <summary>Replicates as much of S1's log as the settings allow before S1 crashes.</summary>
    private static void RunUntilCrash(RaftStory story, Settings settings)
    {
        story.Fire(Server1, RaftNode.HeartbeatTimer).Exchange(Server1, Server2);
        if (settings.Text(RaftFigure8Scenario.CrashPoint) == RaftFigure8Scenario.AfterCopy)
        {
            // S3 lacks the old entry, so it rejects the first append.
            story.Exchange(Server1, Server3).Exchange(Server1, Server3);
        }

        if (HasCommand(settings))
        {
            story.Deliver(Client, Server1);
        }

        if (settings.IsOn(RaftFigure8Scenario.NewEntryReaches))
        {
            story.Exchange(Server1, Server2);
            ReplicateToS3(story);
        }
    }

    /// <summary>If S5 leads, exchanges messages with each server until its old entry is gone.</summary>
    private static void RepairLogs(RaftStory story)
    {
        for (var follower = Server1; follower <= Server4 && story[Server5].Role == RaftRole.Leader; follower++)
        {
            while (HasOldEntry(story[follower]))
            {
                if (!story.TryDeliver(Server5, follower, skipsVotes: true))
                {
                    story.Deliver(follower, Server5);
                }
            }
        }
    }

    /// <summary>Replicates S1's log to S3, which rejects the first append if it also lacks the old entry.</summary>
    private static void ReplicateToS3(RaftStory story)
    {
        while (story[Server3].Log.LastIndex < story[Server1].Log.LastIndex)
        {
            story.Exchange(Server1, Server3);
        }
    }

    /// <summary>Delivers S5's vote requests to S2, S3, and S4, and returns the servers that vote for S5.</summary>
    private static ImmutableArray<int> Vote(RaftStory story)
    {
        List<int> voters = [Server5];
        for (var voter = Server2; voter <= Server4; voter++)
        {
            story.Deliver(Server5, voter);
            if (story[voter].VotedFor == Server5)
            {
                voters.Add(voter);
            }
        }

        for (var voter = Server2; voter <= Server4; voter++)
        {
            // Once S5 leads, further votes change nothing.
            if (story[voter].VotedFor == Server5 && story[Server5].Role == RaftRole.Candidate)
            {
                story.Deliver(voter, Server5);
            }
        }

        return [.. voters.Order()];
    }

    private Trace WithViolation()
    {
        var stamp = Trace.Events.Last(traceEvent => traceEvent.Lane == Server2).Stamp;
        var violation = new TraceEvent(
            Server2,
            TraceEventKind.Violation,
            "S2 has lost the entry from term 2, which S1 had committed.",
            Cause: null,
            stamp.SetItem(Server2, stamp[Server2] + 1));
        return Trace with { Events = Trace.Events.Add(violation) };
    }

    private static bool HasOldEntry(RaftServer server) =>
        server.Log.LastIndex >= OldEntryIndex && server.Log.TermAt(OldEntryIndex) == OldEntryTerm;

    private static ImmutableArray<RaftServer> GetServers(RaftStory story) =>
        [.. Enumerable.Range(0, Servers).Select(i => story[i])];

    /// <summary>
    /// Returns the setup of figure 8 (c), before replication to S3. S2 and S3 elected S1 in term 4. S5 refused because
    /// its log ends in a later term, and S4 wasn't asked.
    /// </summary>
    public static RaftOptions ReadOptions(Settings settings) => new(Servers)
    {
        CommitRule = settings.Text(RaftFigure8Scenario.Rule) == RaftFigure8Scenario.AnyTerm
            ? CommitRule.AnyTerm
            : CommitRule.CurrentTerm,
        Begin =
        [
            new RaftServer(Term: 4, VotedFor: Server1, RaftLog.OfTerms(1, 2)).Elected(Server1, Servers),
            new(Term: 4, VotedFor: Server1, RaftLog.OfTerms(1, 2)),
            new(Term: 4, VotedFor: Server1, RaftLog.OfTerms(1)),
            new(Term: 3, VotedFor: Server5, RaftLog.OfTerms(1)),
            new(Term: 4, VotedFor: -1, RaftLog.OfTerms(1, 3)),
        ],
        Clients =
        [
            new RaftClientPlan([new RaftCommand(RaftCommandKind.Write, Value: 4, Client: 0, Serial: 0)], MaxTries: 1),
        ],
    };
}
