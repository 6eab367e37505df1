using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.CounterMerge;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class CounterMergeNarrator : ClusterSceneNarrator
{
    protected override string Stage => $"{NodeA} | {NodeB}";

    public override IReadOnlyList<Slot> Slots => [Item, Node];

    private Slot Item => GetSlot("item", "like");

    private Slot Node => GetSlot("node", "replica");

    private string NodeA => $"{Node.Label} A";

    private string NodeB => $"{Node.Label} B";

    public override ScenarioResult Summarize()
    {
        var model = new CounterMergeModel(Settings);
        var shown = model.A == model.B
            ? $"Both {Node.Plural} show {Item.FormatCount(model.A)}"
            : $"The {Node.Plural} show {Prose.FormatNumber(model.A)} and {Prose.FormatNumber(model.B)} {Item.Plural}";
        return new ScenarioResult(
            GetOutcome(),
            GetOutcome() switch
            {
                Outcome.Breaks => $"{shown}, but the true count is {Prose.FormatNumber(model.Expected)}.",
                Outcome.Holds => $"{shown}, which is the true count.",
                _ => $"{shown}, but a duplicate message would inflate that.",
            },
            model.Kind switch
            {
                "lww" => $"[merge|latest](A: {model.ValuesOfA[0]}, B: {model.ValuesOfB[0]}) = {model.A}",
                "add-states" =>
                    $"A's {model.ValuesOfA[0]} + [repeats|{model.Repeats}] × B's {model.ValuesOfB[0]} = {model.A} on A",
                _ => $"[start|{model.Start}] + A's {model.AddedByA} + B's {model.AddedByB} = {model.A}",
            },
            CreateFigure("True count", "expected"),
            CreateFigure("Missing on A", "lost"),
            CreateFigure("Extra on A", "too-much"));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var (start, a, b, expected) = (GetInt("start"), GetInt("a"), GetInt("b"), GetFact("expected"));
        yield return CreateStep(
            null,
            $"A post has {Prose.FormatCount(start, "like")}, and the replicas lose contact.",
            "Both keep counting.",
            $"{NodeA}, {NodeB}: {start}", $"cut {NodeA} | {NodeB}");
        yield return CreateStep(
            Events[1],
            $"A counts {a} more, and B counts {b} more.",
            $"The total should now be {Prose.FormatNumber(expected)}.",
            $"{NodeA}: {start + a}", $"{NodeB}: {start + b}",
            $"{NodeA} (counted {start} + {a})", $"{NodeB} (counted {start} + {b})");
        yield return CreateStep(
            Events[3],
            "They reconnect, "
            + "and exchange their counts"
            + (GetInt("repeats") == 2 ? " twice." : GetInt("repeats") > 2 ? $" {GetInt("repeats")} times." : "."),
            Rule,
            "heal", $"{NodeA} -> {NodeB}: merge", $"{NodeB} -> {NodeA}: merge");
        var (onA, onB) = (GetFact("value"), GetFact("value-b"));
        yield return CreateStep(
            null,
            onA == onB
                ? $"Both show {Prose.FormatNumber(onA)}."
                : $"A shows {Prose.FormatNumber(onA)}, and B shows {Prose.FormatNumber(onB)}.",
            ExplainResult(expected - onA),
            FormatValueAction(NodeA, onA), FormatValueAction(NodeB, onB));
    }

    private string ExplainResult(double lostLikes)
    {
        if (IsKept)
        {
            return HasSetting("merge", "pn-counter")
                ? "Every like counts once, no matter how often the replicas merge."
                : "That's luck: with other numbers, this merge gets it wrong.";
        }

        return lostLikes > 0
            ? $"The merge threw away {Prose.FormatCount(lostLikes, "like")}."
            : "The merge counted the same likes more than once.";
    }

    private string Rule => Settings.Text("merge") switch
    {
        "lww" => $"The later write wins, and that's {Settings.Text("newer").ToUpperInvariant()}'s.",
        "add-states" => "Each adds the other's total to its own.",
        _ => "They keep one count for A and one for B, and take the higher of each.",
    };

    private string FormatValueAction(string replica, double value) =>
        $"{replica}: "
        + Prose.FormatNumber(value)
        + (value == GetFact("expected") ? "" : $", should be {Prose.FormatNumber(GetFact("expected"))}!");
}
