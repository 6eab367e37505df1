using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.ClusterSize;

namespace Interview.Playback.Narrators.Clusters;

/// <summary>Narrates <c>cluster-size</c> when a site or a link fails, instead of single nodes.</summary>
internal sealed class SiteOutageNarrator(SiteOutage outage) : ClusterSceneNarrator
{
    protected override string[] Hues => ["saved"];

    protected override string FailureText => "error";

    protected override string Stage => $"{JoinRow(Clients)} / {JoinRow(ListNames(outage.Nodes))}";

    protected override int StartMoments => 1;

    private string[] Clients => outage.Groups.Length > 1 ? ["Client", "Client in B"] : ["Client"];

    public override ScenarioResult Summarize()
    {
        var (outcome, ending) = JudgeOutage();
        return new(
            outcome,
            $"{outage.Description}, {ending}.",
            $"{Prose.FormatList(outage.Groups.Select(group => $"{group.Votes}"))} of [n|{outage.Votes} votes], "
                + $"and a majority is {outage.Majority}",
            new KeyFigure("Votes in site A", $"{CountVotes('A')}"),
            new KeyFigure("Votes in site B", $"{CountVotes('B')}"),
            new KeyFigure("Votes in site C", $"{CountVotes('C')}"))
        {
            Hint = GetInt("a") + GetInt("b") > GetInt("n") ? "Site B gets only the nodes that aren't in site A." : "",
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return CreateStep(
            null,
            $"The cluster has {Prose.FormatCount(outage.Votes, "vote")}. Each node is named for its site.",
            $"A write needs a majority, which is {outage.Majority}.",
            [
                .. outage.Nodes.Select(node => $"{node.Name}: {Prose.FormatCount(node.Votes, "vote")}"),
                OutlineSite('A'),
                OutlineSite('B'),
            ]);
        var down = JoinNames(ListNames(outage.Down));
        var sides = outage.Groups.Zip(Clients, (group, client) => JoinNames([client, .. ListNames(group.Nodes)]));
        yield return CreateStep(
            Events[outage.Down.Count()],
            $"{outage.Description}.",
            "To the other nodes, a dead site and a broken link look the same.",
            outage.Groups.Length > 1 ? $"cut {JoinRow(sides)}" : $"{down} down",
            $"{down}: ");
        yield return CreateStep(
            null,
            outage.Leaders switch { 0 => "Writes stop.", 1 => "One group accepts writes.", _ => "Both sides write." },
            outage.Leaders > 1 ? outage.WhyLeaders : outage.WhyMajority,
            outage.Groups.Zip(Clients, ListWriteActions).SelectMany(actions => actions));
    }

    private static string[] ListNames(IEnumerable<SiteNode> nodes) => [.. nodes.Select(node => node.Name)];

    private (DesignOutcome Outcome, string Ending) JudgeOutage()
    {
        if (outage.Leaders == 0)
        {
            return (DesignOutcome.Unavailable, "and without a majority, no write is confirmed");
        }

        if (outage.Leaders > 1)
        {
            return (DesignOutcome.Breaks, "and both sides accept writes: split brain");
        }

        if (!outage.HasMajority)
        {
            return (DesignOutcome.Unavailable, "and B accepts writes without a majority");
        }

        if (outage.RuleOfB == SiteOutage.TakesOver && CountVotes('B') > 0)
        {
            return (DesignOutcome.Lucky, "and by luck, there's only one leader");
        }

        return (DesignOutcome.Holds, "and a majority keeps accepting writes");
    }

    private string OutlineSite(char site) =>
        $"outline site {site}: {JoinNames(ListNames(outage.Nodes.Where(node => node.Site == site)))}";

    private int CountVotes(char site) => outage.Nodes.Where(node => node.Site == site).Sum(node => node.Votes);

    private IEnumerable<string> ListWriteActions(SiteGroup group, string client)
    {
        var names = ListNames(group.Nodes);
        yield return $"{client} -> {JoinNames(names)}: ";
        if (group.AcceptsWrites)
        {
            yield return $"{names[0]} (leader)";
            yield return $"{client}: saved{MarkWrong(outage.Leaders > 1 || !outage.HasMajority)}";
        }
        else
        {
            yield return $"{client}: error{MarkWrong(!outage.HasMajority)}";
        }
    }
}
