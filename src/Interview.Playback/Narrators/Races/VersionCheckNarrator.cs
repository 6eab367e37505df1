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
        shared version = 0 in {{(Store.IsDefault ? "records" : ToIdentifier(Store.Plural, "records"))}}
        promise version = {{ClientCount}}
        failure "Nothing is overwritten, but {{RetryText}}, this run saves {version} of {{ClientCount}} changes."
        success "Every change is saved, but that can take {{ClientCount * (ClientCount + 1) / 2}} attempts."
        """;

    protected override bool MatchesModel => ExcerptNote is null && (MaxRetries == 0 || InvariantHolds);

    /// <summary>The clients take turns, which is what rounds are.</summary>
    protected override Sequence<int>? OpeningOrder => Sequence.Of<int>([]);

    protected override string? ExcerptNote => this switch
    {
        _ when Writers > ClientCount =>
            $"The picture shows the first {ClientCount} of {Writers} {Actor.Plural}. The result counts all of them.",
        { Resends: true, MaxRetries: null or > MaxResendsShown } =>
            $"The picture stops after {MaxResendsShown} retries. The later ones fail in the same way.",
        _ => null,
    };

    private Slot Actor => GetLabelSlot("actor", "service");

    private Slot Store => GetLabelSlot("store", "database");

    private int Writers => GetInt("writers");

    private bool Resends => HasSetting("resend", "blind");

    /// <summary>The retry limit, or null if there's none.</summary>
    private int? MaxRetries =>
        HasSetting("arrival", "lockstep") ? ScenarioPageUrl.ParseNumber(Settings.Text("retries")) : 0;

    private string RetryText => MaxRetries switch
    {
        0 => "without retries",
        _ when Resends => "without a fresh read",
        _ => "with limited retries",
    };

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";

    protected override IEnumerable<string> ListSteps(int client)
    {
        var onLoss = MaxRetries switch
        {
            0 => "stop",
            _ when Resends => $"resend {Math.Min(MaxRetries ?? MaxResendsShown, MaxResendsShown)}",
            { } limit when limit < ClientCount - 1 => $"retry {limit}",
            _ => "retry",
        };
        return ["read version -> v", $"*compare-and-set version from v to v + 1 or {onLoss} \"Saved\""];
    }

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
                Outcome.Holds,
                $"Every change is saved, but it takes {attempts} attempts.",
                $"One winner per round: {Writers} × ({Writers} + 1) ÷ 2 = {attempts}.");
        }

        var saved = MaxRetries == 0 ? 1 : GetFact("successes");
        return new(
            Outcome.Breaks,
            $"Nothing is overwritten, but {RetryText}, this run saves {saved} of {Writers} changes.",
            Resends && MaxRetries != 0
                ? "A retry with the old version can't succeed."
                : $"One wins per round, until retries run out. You see {ClientCount} of {Writers}.");
    }
}
