using System.Collections.Immutable;
using Interview.Simulation.Formulas.Availability;

namespace Interview.Simulation.Scenarios.ClusterSize;

/// <summary>A cluster in up to three sites, which loses site A, site B, or the link between those two.</summary>
/// <remarks>Site C still reaches both ends of a broken link, but it can vote for only one. It picks A.</remarks>
public sealed class SiteOutage
{
    internal const string LosesA = "site-a";
    internal const string LosesB = "site-b";
    internal const string LosesLink = "link";
    internal const string TwoVotes = "two-votes";
    public const string TakesOver = "takes-over";

    private SiteOutage(Settings settings)
    {
        var total = settings.Whole(ClusterSizeScenario.Nodes);
        var inA = settings.Whole(ClusterSizeScenario.SiteA);
        var inB = Math.Min(settings.Whole(ClusterSizeScenario.SiteB), total - inA);
        Kind = settings.Text(ClusterSizeScenario.Outage);
        RuleOfB = settings.Text(ClusterSizeScenario.RuleOfB);
        Nodes =
        [
            .. CreateNodes('A', inA, votes: 1),
            .. CreateNodes('C', total - inA - inB, votes: 1),
            .. CreateNodes('B', inB, votes: RuleOfB == TwoVotes ? 2 : 1),
        ];
        Majority = new MajorityGroup(Votes).Majority.Value;
        Groups = Kind switch
        {
            LosesA => [CreateGroup("BC")],
            LosesB => [CreateGroup("AC")],
            _ when inB == 0 => [CreateGroup("AC")],
            _ => [CreateGroup("AC"), CreateGroup("B")],
        };
    }

    public string Kind { get; }

    public string RuleOfB { get; }

    public ImmutableArray<SiteNode> Nodes { get; }

    public int Majority { get; }

    /// <summary>The live nodes that vote together.</summary>
    public ImmutableArray<SiteGroup> Groups { get; }

    public int Votes => Nodes.Sum(node => node.Votes);

    public IEnumerable<SiteNode> Down => Nodes.Except(Groups.SelectMany(group => group.Nodes));

    public int MostVotes => Groups.Max(group => group.Votes);

    public bool HasMajority => MostVotes >= Majority;

    public int Leaders => Groups.Count(group => group.AcceptsWrites);

    public string Description => Kind switch
    {
        LosesA => "Site A goes down",
        LosesB => "Site B goes down",
        _ => "The link between A and B breaks",
    };

    public string WhyMajority => $"The largest group has {FormatVotes(MostVotes)}, and a majority is {Majority}.";

    internal string FormatVotes(int votes) => Votes == 1 ? $"{votes} of 1 vote" : $"{votes} of {Votes} votes";

    public string WhyLeaders => Leaders > 1
        ? "A has a majority, and B takes over because A is silent, so both accept writes."
        : "No two groups accept writes.";

    /// <summary>Returns null if single nodes fail instead.</summary>
    public static SiteOutage? Of(Settings settings) =>
        settings.Text(ClusterSizeScenario.Outage) is LosesA or LosesB or LosesLink ? new SiteOutage(settings) : null;

    private static IEnumerable<SiteNode> CreateNodes(char site, int count, int votes) =>
        Enumerable.Range(1, count).Select(number => new SiteNode($"{site}{number}", site, votes));

    /// <summary>Groups the nodes of the given sites, which are one letter each, such as "AC".</summary>
    private SiteGroup CreateGroup(string sites)
    {
        var nodes = Nodes.RemoveAll(node => !sites.Contains(node.Site, StringComparison.Ordinal));
        var votes = nodes.Sum(node => node.Votes);
        var takesOver = RuleOfB == TakesOver && nodes.Any(node => node.Site == 'B');
        return new SiteGroup(nodes, votes, AcceptsWrites: votes >= Majority || takesOver);
    }
}

public sealed record SiteNode(string Name, char Site, int Votes);

/// <summary>Nodes that vote together after an outage. There are none if the whole cluster is down.</summary>
public sealed record SiteGroup(ImmutableArray<SiteNode> Nodes, int Votes, bool AcceptsWrites);
