using Interview.Playback.Drawing;
using Interview.Playback.Races;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios.VersionCheck;

namespace Interview.Playback.Narrators.Races;

internal sealed class VersionCheckNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Store];

    protected override VersionCheckProgram Program =>
        new(Settings) { Table = Store.IsDefault ? "records" : ToIdentifier(Store.Plural, "records") };

    protected override string Messages => $$"""
        failure "Nothing is overwritten, but without a fresh read, this run saves {version} of {{Shown}} changes."
        success "Every change is saved, but that can take {{Shown * (Shown + 1) / 2}} attempts."
        """;

    protected override string? ExcerptNote
    {
        get
        {
            if (Writers > Shown)
            {
                return $"The picture shows the first {Shown} of {Writers} {Actor.Plural}. "
                    + "The result counts all of them.";
            }

            if (Program is { Resends: true, MaxRetries: null or > VersionCheckProgram.MaxResends })
            {
                return $"The picture stops after {VersionCheckProgram.MaxResends} retries. "
                    + "The later ones fail in the same way.";
            }

            return null;
        }
    }

    private Slot Actor => GetLabelSlot("actor", "service");

    private Slot Store => GetLabelSlot("store", "database");

    private int Writers => Program.Writers;

    private int Shown => Program.ClientCount;

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";

    protected override ScenarioResult Conclude(ScenarioResult result)
    {
        if (ExcerptNote is not null)
        {
            return SummarizeRounds();
        }

        return View.Race.Outcome == RaceOutcome.NeedsRetry ? SummarizeRefusals() : result;
    }

    /// <summary>A refusal is the check at work, so it's amber instead of red.</summary>
    private ScenarioResult SummarizeRefusals()
    {
        var refused = Race.ListRejected(View.Run.Last).Select(GetName).ToList();
        if (refused.Count == 0)
        {
            return new(
                DesignOutcome.Unavailable,
                "In this order, every change is saved.",
                $"If two {Actor.Plural} read the same version, the later save is refused.");
        }

        var sentence = Program.MaxRetries == 0
            ? Prose.FormatList([.. refused], "is refused, and has to retry", "are refused, and have to retry")
            : Prose.FormatList([.. refused], "runs out of retries", "run out of retries");
        return new(
            DesignOutcome.Unavailable,
            $"{sentence}.",
            $"Nothing is overwritten: this run saves {Writers - refused.Count} of {Writers} changes.");
    }

    private ScenarioResult SummarizeRounds()
    {
        if (InvariantHolds)
        {
            var attempts = Prose.FormatNumber(GetFact("attempts"));
            return new(
                DesignOutcome.Holds,
                $"Every change is saved, but it takes {attempts} attempts.",
                $"One winner per round: {Writers} × ({Writers} + 1) ÷ 2 = {attempts}.");
        }

        var saves = $"this run saves {GetFact("successes")} of {Writers} changes";
        if (Program.Resends)
        {
            return new(
                DesignOutcome.Breaks,
                $"Nothing is overwritten, but without a fresh read, {saves}.",
                "A retry with the old version can't succeed.");
        }

        return new(
            DesignOutcome.Unavailable,
            $"Nothing is overwritten, but {(Program.MaxRetries == 0 ? "without" : "with limited")} retries, {saves}.",
            $"One wins per round, until retries run out. You see {Shown} of {Writers}.");
    }
}
