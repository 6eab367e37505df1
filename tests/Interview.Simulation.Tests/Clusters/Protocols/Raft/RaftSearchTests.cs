using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Tests.Clusters.Protocols.Raft;

/// <summary>
/// Checks the four safety invariants in every state up to a term bound. Messages arrive in any order, or never.
/// </summary>
public sealed class RaftSearchTests
{
    private const int Servers = 3;

    private static readonly RaftOptions OneWrite = new(Servers)
    {
        Clients = [new RaftClientPlan([new RaftCommand(RaftCommandKind.Write, 7, 0, 0)], MaxTries: 1)],
    };

    /// <summary>
    /// Any server may be a candidate in term 1, messages may be duplicated, and two servers may crash.
    /// </summary>
    [Fact]
    public void Elections_of_three_servers_are_safe_up_to_term_1_with_two_crashes()
    {
        var search = Search(new RaftNode(new(Servers)), ElectionBound(1), RaftSafety.Properties);

        Assert.All(search.Verdicts, verdict => Assert.Equal(Outcome.Holds, verdict.Outcome));
    }

    /// <summary>
    /// S1 is a candidate in term 1 and S2 in term 2, with at most five messages in flight and one crash.
    /// </summary>
    [Fact]
    [Trait("Category", "Slow")]
    public void All_promises_hold_for_three_servers_two_terms_one_client_entry_and_one_crash()
    {
        var search = Search(
            new RaftNode(OneWrite),
            EntryBound(5, clients: 1),
            [
                .. RaftSafety.Properties,
                Reachable("the entry is committed in term 1", server => server is { Term: 1, Commit: 1 }),
                Reachable(
                    "the leader of term 2 has the entry",
                    server => server is { Role: RaftRole.Leader, Term: 2, Log.LastIndex: 1 }),
            ]);

        Assert.All(search.Verdicts[..4], verdict => Assert.Equal(Outcome.Holds, verdict.Outcome));
        Assert.All(search.Verdicts[4..], verdict => Assert.Equal(Outcome.Witness, verdict.Outcome));
    }

    /// <summary>The same candidates, with one entry per leader and at most four messages in flight.</summary>
    [Fact]
    public void All_promises_hold_for_three_servers_two_terms_with_an_entry_each_and_one_crash()
    {
        var search = Search(
            new RaftNode(new(Servers) { NoOpAtStart = true }),
            EntryBound(4, clients: 0),
            [
                .. RaftSafety.Properties,
                Reachable("both entries are committed", server => server is { Term: 2, Commit: 2 }),
            ]);

        Assert.All(search.Verdicts[..4], verdict => Assert.Equal(Outcome.Holds, verdict.Outcome));
        Assert.Equal(Outcome.Witness, search.Verdicts[4].Outcome);
    }

    [Fact]
    public void A_server_that_votes_twice_lets_two_lead_a_term() => Finds(
        "at most one leader in a term",
        new RaftMutant(new(Servers))
        {
            Mistakes = (server, message) => message is VoteRequest && server.Role == RaftRole.Follower
                ? server with { VotedFor = -1 }
                : server,
        },
        ElectionBound(1));

    [Fact]
    public void A_server_that_does_not_store_its_vote_lets_two_lead_a_term() => Finds(
        "at most one leader in a term",
        new RaftMutant(new(Servers)) { Keeps = server => server with { VotedFor = -1 } },
        ElectionBound(1));

    /// <summary>Three servers as in figure 8: S1 has an entry of term 2, S3 one of term 3.</summary>
    [Theory]
    [InlineData(CommitRule.AnyTerm, Outcome.Violated)]
    [InlineData(CommitRule.CurrentTerm, Outcome.Holds)]
    [Trait("Category", "Slow")]
    public void Counting_copies_of_entries_of_old_terms_loses_what_was_committed(CommitRule rule, Outcome outcome)
    {
        var node = new RaftNode(new(Servers)
        {
            CommitRule = rule,
            Begin =
            [
                new(3, -1, RaftLog.OfTerms(1, 2)), new(3, -1, RaftLog.OfTerms(1)), new(3, -1, RaftLog.OfTerms(1, 3)),
            ],
        });
        var search = Search(
            node,
            new Bound(Processes: Servers, Network.Unordered, Crashes: 1, Within: state =>
                state.InFlight.Count <= 4 && StandInTurn(state, (server, term) => term == 4 + (server / 2))),
            RaftSafety.Properties);

        Assert.Equal(outcome, search.Verdicts[2].Outcome);
    }

    /// <summary>This is why the searches don't need to drop messages.</summary>
    [Fact]
    public void Losing_messages_leads_servers_nowhere_that_late_messages_do_not()
    {
        var late = Reached(losses: 0);

        Assert.True(late.Count > 100);
        Assert.Equal(late, Reached(FaultBudget.Unlimited));

        static SortedSet<string> Reached(int losses)
        {
            var reached = new SortedSet<string>(StringComparer.Ordinal);
            var system = new ClusterSystem<RaftProcess, RaftMessage>(
                new RaftNode(OneWrite),
                new ClusterOptions(Servers + 1, Network.Unordered)
                {
                    Faults = new FaultBudget(Drop: losses, Crash: 1),
                    Faulty = Servers,
                });
            var seen = new Property<ClusterState<RaftProcess, RaftMessage>>("seen", PropertyKind.Never, state =>
            {
                reached.Add(string.Join('\n', state.Nodes));
                return false;
            });
            _ = Explorer.Search(system, [seen], new() { MaxDepth = 5 }, CancellationToken.None);
            return reached;
        }
    }

    private static void Finds(string property, INode<RaftProcess, RaftMessage> node, Bound bound)
    {
        var broken = RaftSafety.Properties.Single(other => other.Name == property);

        Assert.Equal(Outcome.Violated, Search(node, bound, [broken], stops: true).Verdicts[0].Outcome);
    }

    private static Bound ElectionBound(int terms) => new(
        Servers, Network.UnorderedDuplicating, Crashes: 2, state => StandInTurn(state, (_, term) => term <= terms));

    private static Bound EntryBound(int maxInFlight, int clients) => new(
        Servers + clients,
        Network.Unordered,
        Crashes: 1,
        state => state.InFlight.Count <= maxInFlight
            && StandInTurn(state, (server, term) => server < 2 && term == server + 1));

    /// <summary>
    /// Determines whether only permitted servers are candidates, and the others' terms come from those elections.
    /// </summary>
    private static bool StandInTurn(ClusterState<RaftProcess, RaftMessage> state, Func<int, int, bool> mayStand)
    {
        for (var i = 0; i < Servers; i++)
        {
            var server = (RaftServer)state.Nodes[i];
            if (server.Role == RaftRole.Candidate && !mayStand(i, server.Term))
            {
                return false;
            }
        }

        return true;
    }

    private static Property<ClusterState<RaftProcess, RaftMessage>> Reachable(
        string name, Func<RaftServer, bool> holds) =>
        new(name, PropertyKind.Reachable, state => state.Nodes.OfType<RaftServer>().Any(holds));

    private static Exploration<ClusterState<RaftProcess, RaftMessage>, ClusterAction> Search(
        INode<RaftProcess, RaftMessage> node,
        Bound bound,
        IReadOnlyList<Property<ClusterState<RaftProcess, RaftMessage>>> properties,
        bool stops = false)
    {
        var system = new ClusterSystem<RaftProcess, RaftMessage>(
            node,
            new ClusterOptions(bound.Processes, bound.Network)
            {
                Faults = new FaultBudget(Crash: bound.Crashes),
                Faulty = Servers,
            })
        {
            Within = bound.Within,
        };
        var options = new ExploreOptions { StopWhenDecided = stops };
        return Explorer.Search(system, properties, options, CancellationToken.None);
    }

    private sealed record Bound(
        int Processes, Network Network, int Crashes, Func<ClusterState<RaftProcess, RaftMessage>, bool> Within);
}
