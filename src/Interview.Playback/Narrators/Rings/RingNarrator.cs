using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Ring;

namespace Interview.Playback.Narrators.Rings;

internal sealed class RingNarrator : Narrator
{
    public override IReadOnlyList<Slot> Slots => [Item, Node];

    private Slot Item => GetSlot("item", "key");

    private Slot Node => GetSlot("node", "server");

    private RingPlacement Placement => field ??= RingPlacement.Of(Settings);

    private RingScene Scene => field ??= new RingSceneBuilder(Placement, Item, Node).Build(GetInt("key"));

    private bool IsRing => HasSetting("scheme", "ring");

    private string ChangedServer => $"S{Placement.Numbers[^1] + 1}";

    private string Change => $"{ChangedServer} {(Placement.Adds ? "joins" : "leaves")}";

    private double Moved => GetFact("moved-sample");

    private double Needless => GetFact("needless") / RingPlacement.Keys;

    private bool Reshuffles => GetFact("needless") > RingFacts.MaxNeedless;

    private bool IsUneven => !Holds("balanced");

    private string Rule => Settings.Text("scheme") switch
    {
        "mod" => $"{Prose.Capitalize(Item.WithArticle)}'s {Node} is its hash mod {Placement.NodesBefore}.",
        "ring" => $"Each {Item} belongs to the next {(GetInt("v") > 1 ? "point" : Node)} clockwise.",
        "slots" => $"Each {Item} has a fixed slot, and each {Node} owns some of the slots.",
        "jump" => $"Jump hashing maps each {Item} straight to {Node.WithArticle}, with no table.",
        "rendezvous" => $"Each {Item} scores all {Node.Plural} by a hash, and takes the highest.",
        _ => $"Each {Item} finds its {Node} in a table that the {Node.Plural} fill in turns.",
    };

    public override double GetTime(int number) => number == 0 ? Math.Min(RingScene.ChangedAt, Scene.End) : Scene.End;

    public override StageScene Draw(Situation situation) => Scene;

    public override ScenarioResult Summarize()
    {
        var (sentence, reason) = DescribeResult();
        var (hint, setting) = Advise();
        var targets = Scene.Servers.Select(server => server.Target).Append(Scene.Addition?.Target);
        return new(
            Judge(),
            sentence,
            reason,
            new($"Source {Node.Plural}", Prose.FormatNumber(GetFact("donors"))),
            new($"Fullest {Node} before", $"{Prose.FormatNumber(GetFact("imbalance"))}× its share"),
            new($"Fullest {Node} after", $"{Prose.FormatNumber(GetFact("imbalance-after"))}× its share"))
        {
            Hint = hint,
            SuggestedSetting = setting,
            Taps = [.. targets.OfType<TapTarget>().Select(target => target.Change)],
            ReplayFrom = Placement.Changes ? RingScene.PlacedAt : null,
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var points = Prose.FormatCount(GetInt("v"), "point");
        yield return NarrateAt(
            1,
            IsRing ? $"Hash each server's name to {points} on a ring." : $"There are {Placement.NodesBefore} servers.",
            IsRing ? "The ring is every possible hash, with the largest next to 0." : "Each one gets some of the keys.")
        with
        { Name = "Servers" };
        yield return NarrateAt(
            2,
            IsRing ? "Hash each key onto the same ring." : "Hash each key to a number.",
            $"A key's hash never changes. {RingScenario.KeysShown} of the "
                + $"{Prose.FormatNumber(RingPlacement.Keys)} keys are drawn.")
        with
        { Name = "Keys" };
        var (sentence, reason) = DescribeResult();
        var rule = NarrateAt(RingScene.PlacedAt, Rule, ExplainRule()) with { Name = "The rule" };
        if (!Placement.Changes)
        {
            yield return rule with { Why = $"{rule.Why} {DescribeBalance()}" };
            yield break;
        }

        yield return rule;
        var ideal = Placement.Adds ? "Ideally, only the keys that it takes over move." : "Ideally, only its keys move.";
        var name = Placement.Adds ? "Join" : "Leave";
        yield return NarrateAt(RingScene.ChangedAt, $"{Change}.", ideal) with { Name = name };
        yield return NarrateAt(RingScene.MovedAt, sentence, RemoveColors(reason)) with { Name = "Keys move" };
    }

    private static string FormatShare(double share) => Prose.FormatPercent(Math.Round(share, share < 0.1 ? 3 : 2));

    private DesignOutcome Judge()
    {
        if (!Placement.Changes)
        {
            return DesignOutcome.Normal;
        }

        if (Reshuffles)
        {
            return DesignOutcome.Breaks;
        }

        return IsUneven ? DesignOutcome.Unavailable : DesignOutcome.Holds;
    }

    private (string Sentence, string Reason) DescribeResult()
    {
        if (!Placement.Changes)
        {
            var layout =
                $"{Node.PluralLabel} and {Item.Plural} are hashed onto the same ring. The dots are {Item.Plural}.";
            return (Rule, IsRing ? layout : DescribeBalance());
        }

        if (Reshuffles)
        {
            return (
                $"{Change}, and {FormatShare(Moved)} of all {Item.Plural} move.",
                $"Only {FormatShare(Moved - Needless)} had to. The others move because [n|N] has changed.");
        }

        var rest = Needless > 0 ? $"Another {FormatShare(Needless)} move, too." : "No others move.";
        var verb = Placement.Adds ? "takes" : "hands over";
        return (
            $"{ChangedServer} {verb} {FormatShare(Moved - Needless)} of the {Item.Plural}{DescribePartners()}. {rest}",
            DescribeBalance());
    }

    /// <summary>Names the servers that the changed one exchanges keys with, unless others do, too.</summary>
    private string DescribePartners()
    {
        var partners = Scene.Servers
            .Where(server => server.Name != ChangedServer && server.After != server.Before)
            .ToList();
        if (Needless > 0 || partners.Count == 0)
        {
            return "";
        }

        var direction = Placement.Adds ? "from" : "to";
        return partners is [var only]
            ? $", all {direction} {only.Name}"
            : $", {direction} {Node.FormatCount(partners.Count)}";
    }

    private string DescribeBalance()
    {
        var wasUneven = IsUneven && GetFact("imbalance-after") <= RingFacts.MaxLoad;
        if (wasUneven)
        {
            var fullestBefore = Scene.Servers.MaxBy(server => server.Before)!;
            return $"The load was uneven: {fullestBefore.Name} had {FormatShare(fullestBefore.Before)}, "
                + $"and a fair share was {FormatShare(1.0 / Placement.NodesBefore)}.";
        }

        var fullest = Scene.Servers.MaxBy(server => server.After)!;
        var fair = $"a fair share is {FormatShare(1.0 / Placement.NodesAfter)}";
        return IsUneven
            ? $"The load is uneven: {fullest.Name} has {FormatShare(fullest.After)}, and {fair}."
            : $"The fullest {Node} has {FormatShare(fullest.After)}, and {fair}.";
    }

    private string ExplainRule() => Settings.Text("scheme") switch
    {
        "ring" => "So a server owns the arc that ends at its point.",
        "mod" => "So every key's place depends on the number of servers.",
        _ => "A key's place hardly depends on how many other servers there are.",
    };

    private (string Hint, string? Setting) Advise() => Judge() switch
    {
        DesignOutcome.Normal => ($"Tap + to add {Node.WithArticle}, or tap one to remove it.", null),
        DesignOutcome.Breaks => ($"Switch to the hash ring to keep {Item.Plural} in place.", "scheme"),
        DesignOutcome.Unavailable when IsRing => ("Drag Virtual nodes to even out the arcs.", "v"),
        _ => ("Switch to hash mod N to compare.", null),
    };
}
