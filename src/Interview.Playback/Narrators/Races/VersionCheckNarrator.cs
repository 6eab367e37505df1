using Interview.Playback.Drawing;
using Interview.Playback.Races;
using Interview.Playback.Runs;
using Interview.Simulation;
using Interview.Simulation.Scenarios.VersionCheck;

namespace Interview.Playback.Narrators.Races;

internal sealed class VersionCheckNarrator : RaceNarrator
{
    /// <summary>Every resend fails in the same way.</summary>
    private const int MaxResendsShown = 2;

    public override IReadOnlyList<Slot> Slots => [Actor, Store];

    protected override int ClientCount => Math.Min(Writers, VersionCheckScenario.MaxScheduledWriters);

    protected override string Declarations => $$"""
        shared version = 0 in {{Table}}
        promise version = {{ClientCount}}
        failure "Nothing is overwritten, but {{RetryText}}, this run saves {version} of {{ClientCount}} changes."
        success "Every change is saved, but that can take {{ClientCount * (ClientCount + 1) / 2}} attempts."
        """;

    protected override bool MatchesModel => ExcerptNote is null && (MaxRetries == 0 || InvariantHolds);

    /// <summary>An empty order makes the clients take turns, as they do in the scenario's rounds.</summary>
    protected override Sequence<int>? OpeningOrder => Sequence.Of<int>([]);

    protected override string? ExcerptNote
    {
        get
        {
            if (Writers > ClientCount)
            {
                return $"The picture shows the first {ClientCount} of {Writers} {Actor.Plural}. "
                    + "The result counts all of them.";
            }

            if (Resends && MaxRetries is null or > MaxResendsShown)
            {
                return $"The picture stops after {MaxResendsShown} retries. The later ones fail in the same way.";
            }

            return null;
        }
    }

    private Slot Actor => GetLabelSlot("actor", "service");

    private Slot Store => GetLabelSlot("store", "database");

    private string Table => Store.IsDefault ? "records" : ToIdentifier(Store.Plural, "records");

    private int Writers => GetInt("writers");

    private bool Resends => HasSetting("resend", "blind");

    /// <summary>The retry limit, or null if there's none.</summary>
    private int? MaxRetries =>
        HasSetting("arrival", "lockstep") ? ScenarioPageUrl.ParseNumber(Settings.Text("retries")) : 0;

    private string RetryText
    {
        get
        {
            if (MaxRetries == 0)
            {
                return "without retries";
            }

            return Resends ? "without a fresh read" : "with limited retries";
        }
    }

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";

    protected override IEnumerable<string> ListSteps(int client) =>
        ["read version -> v", $"*compare-and-set version from v to v + 1 or {FormatLossAction()} \"Saved\""];

    protected override ScenarioResult Conclude(ScenarioResult result)
    {
        if (ExcerptNote is null)
        {
            return result;
        }

        if (InvariantHolds)
        {
            var attempts = Prose.FormatNumber(GetFact("attempts"));
            return new(
                DesignOutcome.Holds,
                $"Every change is saved, but it takes {attempts} attempts.",
                $"One winner per round: {Writers} × ({Writers} + 1) ÷ 2 = {attempts}.");
        }

        var saved = MaxRetries == 0 ? 1 : GetFact("successes");
        return new(
            DesignOutcome.Breaks,
            $"Nothing is overwritten, but {RetryText}, this run saves {saved} of {Writers} changes.",
            Resends && MaxRetries != 0
                ? "A retry with the old version can't succeed."
                : $"One wins per round, until retries run out. You see {ClientCount} of {Writers}.");
    }

    private string FormatLossAction()
    {
        if (MaxRetries == 0)
        {
            return "stop";
        }

        if (Resends)
        {
            return $"resend {Math.Min(MaxRetries ?? MaxResendsShown, MaxResendsShown)}";
        }

        return MaxRetries < ClientCount - 1 ? $"retry {MaxRetries}" : "retry";
    }
}
