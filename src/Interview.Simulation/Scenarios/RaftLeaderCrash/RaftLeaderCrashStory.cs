using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.RaftLeaderCrash;

/// <summary>A scripted cluster run of <c>raft-leader-crash</c> with one candidate.</summary>
/// <param name="Candidate">The zero-based index of the first candidate after the crash.</param>
/// <param name="Voters">The zero-based indexes of the servers that vote for the candidate, including itself.</param>
/// <param name="HasCommand">Whether the candidate's log has the command when the election starts.</param>
/// <param name="Runs">The number of times the command executes, or 0 if the candidate loses.</param>
internal sealed record RaftLeaderCrashStory(
    int Candidate,
    ImmutableArray<int> Voters,
    bool HasCommand,
    int Runs,
    Trace Trace)
{
    public const int Servers = 5;
    private const int S1 = 0;
    private const int Client = Servers;
    private const int CommandIndex = 2;

    public bool Wins => Voters.Length >= RaftRules.Majority(Servers);

    public static RaftLeaderCrashStory Run(int copies, bool acknowledged, bool serial, int candidate)
    {
        var story = new RaftStory(RaftStory.Cluster(ReadOptions(serial))).Deliver(Client, S1);
        for (var follower = 1; follower < copies; follower++)
        {
            story.Exchange(S1, follower);
        }

        if (acknowledged)
        {
            story.Deliver(S1, Client);
        }

        story.Crash(S1).Fire(candidate, RaftNode.ElectionTimer);
        var hasCommand = story[candidate].Log.LastIndex >= CommandIndex;
        var voters = Vote(story, candidate);
        var wins = story[candidate].Role == RaftRole.Leader;
        if (wins && !acknowledged)
        {
            Retry(story, candidate, voters);
        }

        var runs = wins ? CountRuns(story[candidate].Log, serial) : 0;
        var trace = runs > 1 ? WithViolation(story.Trace, candidate, runs) : story.Trace;
        return new(candidate, voters, hasCommand, runs, trace);
    }

    /// <summary>Requests each live server's vote in turn, and returns the servers that grant it.</summary>
    private static ImmutableArray<int> Vote(RaftStory story, int candidate)
    {
        var voters = new List<int> { candidate };
        for (var voter = 1; voter < Servers; voter++)
        {
            if (voter == candidate)
            {
                continue;
            }

            story.Deliver(candidate, voter);
            if (story[voter].VotedFor == candidate)
            {
                voters.Add(voter);
                if (story[candidate].Role != RaftRole.Leader)
                {
                    story.Deliver(voter, candidate);
                }
            }
        }

        return [.. voters.Order()];
    }

    /// <summary>
    /// Retries until the client finds the leader, which replicates its log to a majority and responds.
    /// </summary>
    private static void Retry(RaftStory story, int leader, ImmutableArray<int> voters)
    {
        for (var target = 1; target <= leader; target++)
        {
            story.Fire(Client, RaftNode.PatienceTimer);
        }

        story.Deliver(Client, leader);
        var missingCopies = RaftRules.Majority(Servers) - 1;
        var followers = voters.Where(voter => voter != leader).OrderByDescending(voter => story[voter].Log.LastIndex);
        foreach (var follower in followers)
        {
            while (missingCopies > 0 && !story[follower].Log.Equals(story[leader].Log))
            {
                story.Exchange(leader, follower);
            }

            missingCopies--;
        }

        story.Deliver(leader, Client);
    }

    private static int CountRuns(RaftLog log, bool serial)
    {
        var register = RaftRegister.Empty;
        foreach (var entry in log.Entries)
        {
            register = register.Do(entry.Command, serial);
        }

        return (int)register.Value;
    }

    private static Trace WithViolation(Trace trace, int leader, int runs)
    {
        var stamp = trace.Events.Last(traceEvent => traceEvent.Lane == leader).Stamp;
        return trace with
        {
            Events = trace.Events.Add(new TraceEvent(
                leader,
                TraceEventKind.Violation,
                $"The command \"add 1\" has run {ProseNumber.Times(runs)}: the value is {runs}.",
                Cause: null,
                stamp.SetItem(leader, stamp[leader] + 1))),
        };
    }

    /// <summary>Returns the setup: S1 leads term 2, all logs are equal, and the client has sent "add 1".</summary>
    public static RaftOptions ReadOptions(bool serial) => new(Servers)
    {
        Deduplicate = serial,
        Begin =
        [
            new RaftServer(Term: 2, VotedFor: S1, RaftLog.OfTerms(1)).Elected(S1, Servers),
            new(Term: 2, VotedFor: S1, RaftLog.OfTerms(1)),
            new(Term: 2, VotedFor: S1, RaftLog.OfTerms(1)),
            new(Term: 2, VotedFor: -1, RaftLog.OfTerms(1)),
            new(Term: 2, VotedFor: -1, RaftLog.OfTerms(1)),
        ],
        Clients = [new RaftClientPlan([new RaftCommand(RaftCommandKind.Add, Value: 1, Client: 0, Serial: 0)])],
    };
}
