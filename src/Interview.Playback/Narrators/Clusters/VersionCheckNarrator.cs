using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class VersionCheckNarrator : ClientProgramNarrator
{
    private const int MaxRounds = 4;

    private int _version;

    protected override string Role => Actor.Label;

    protected override string[] Hues => ["version 0", "version 1", "version 2", "version 3", "version 4"];

    protected override string Stage => $"{JoinRow(Letters.Select(GetNode))} / {Store.Label}";

    protected override Moment Opening => CreateStep(
        null,
        $"{GetInt("writers")} services want to change the same record.",
        "Each save includes the version it's based on."
        + (GetInt("writers") > Clients.Length ? $" You see {Clients.Length} of the services." : ""),
        $"{Store.Label}: version 0");

    protected override string Conclusion => "No change is overwritten, but a service that doesn't retry loses its own.";

    private string[] Letters => [.. Clients.Select((_, index) => $"{(char)('A' + index)}")];

    public override IReadOnlyList<Slot> Slots => [Actor, Store];

    private Slot Actor => GetSlot("actor", "service");

    private Slot Store => GetSlot("store", "database");

    public override ScenarioResult Summarize()
    {
        var writers = GetInt("writers");
        if (!HasSetting("arrival", "lockstep"))
        {
            var saved = Events.Last(runEvent => runEvent.Lane == "store" && runEvent["version"] is not null)
                .GetNumber("version");
            return new ScenarioResult(
                GetOutcome(),
                $"Nothing is overwritten, but this run saves only {saved} of [writers|{writers}] changes.",
                $"A stale version is rejected, and [arrival|no {Actor} retries]",
                new KeyFigure("Saved", $"{saved} of {writers}"),
                new KeyFigure("Attempts", $"{writers}"),
                new KeyFigure("Rejected", $"{writers - saved}"));
        }

        return new ScenarioResult(
            GetOutcome(),
            IsKept
                ? $"Every change is saved, but it takes {Prose.FormatNumber(GetFact("attempts"))} attempts."
                : $"Nothing is overwritten, but this run saves only {GetFact("successes")} of {writers} changes.",
            (IsKept, Settings.Text("resend")) switch
            {
                (true, _) => $"[writers|{writers}] × ([writers|{writers}] + 1) ÷ 2 = "
                    + Prose.FormatCount(GetFact("attempts"), "attempt"),
                (_, "blind") => "A retry [resend|with the old version] can't succeed",
                _ => $"One winner per round: [retries|{Prose.FormatCount(GetFact("rounds"), "round")}] "
                    + $"< [writers|{writers} {Actor.Plural}]",
            },
            new KeyFigure("Saved", $"{GetFact("successes")} of {writers}"),
            new KeyFigure("Attempts", FormatTotal("attempts")),
            new KeyFigure("Rounds", FormatTotal("rounds")));

        string FormatTotal(string fact) => double.IsNaN(GetFact(fact)) ? "Endless" : Prose.FormatNumber(GetFact(fact));
    }

    protected override IEnumerable<Moment> BuildMoments() => Clients[0] == "A" ? base.BuildMoments() : NarrateRounds();

    protected override IEnumerable<Moment> NarrateEvent(RunEvent runEvent, string who, string node) =>
    [
        runEvent["version"] is not null
            ? CreateStep(
                runEvent,
                $"{who} saves, and the record is at version {++_version}.",
                "The version hadn't changed since its read.",
                $"{node} -> {Store.Label}: save", $"{Store.Label}: version {_version}", $"{node}: saved")
        : runEvent.Mentions("changes no row")
            ? CreateStep(
                runEvent,
                $"{who} tries to save, and is rejected.",
                "The version has changed since it read the record.",
                $"{node} -> {Store.Label}: save", $"{node}: not saved!")
        : CreateStep(
            runEvent,
            $"{who} reads version {_version}.",
            "If several services read this version, only the first to save succeeds.",
            $"{Store.Label} -> {node}: version {_version}", $"{node}: has version {_version}"),
    ];

    /// <summary>All clients read at the same time and save at the same time, so each round has one winner.</summary>
    private IEnumerable<Moment> NarrateRounds()
    {
        yield return Opening;
        var wins =
            Events.Where(
                runEvent => runEvent is { Lane: "store", Kind: TraceEventKind.Receive }
                    && runEvent["version"] is not null)
            .Take(MaxRounds)
            .ToArray();
        foreach (var (round, win) in wins.Index().SkipLast(IsKept && wins.Length == GetInt("writers") ? 1 : 0))
        {
            var (trying, losers) = (JoinNames(Letters[round..].Select(GetNode)), GetInt("writers") - round - 1);
            yield return CreateStep(
                win,
                $"In round {round + 1}, {Letters[round]} saves version {round + 1}, "
                + $"and {Prose.FormatCount(losers, "other is", "others are")} rejected.",
                $"All of them had read version {round}, and only one can be first.",
                $"{trying} -> {Store.Label}: save", $"{Store.Label}: version {round + 1}", $"{trying}: rejected",
                $"{GetNode(Letters[round])}: saved");
        }

        var saved = HasSetting("arrival", "lockstep") ? (int)GetFact("successes") : 1;
        var failed = HasSetting("arrival", "lockstep") ? GetFact("failed") : GetInt("writers") - 1;
        var lost = JoinNames(Letters.Skip(saved).Select(GetNode));
        yield return IsKept
            ? CreateStep(
                null,
                $"After {Prose.FormatCount(GetFact("rounds"), "round")}, every change is saved.",
                "Each loser reads again and retries. "
                    + $"That takes {Prose.FormatNumber(GetFact("attempts"))} attempts in all.",
                $"{GetNode(Letters[^1])} -> {Store.Label}: save", $"{Store.Label}: version {saved}",
                $"{JoinNames(Letters.Select(GetNode))}: saved")
            : CreateStep(
                null,
                $"{Prose.FormatCount(failed, "change is", "changes are")} never saved.",
                !HasSetting("arrival", "lockstep") || HasSetting("retries", "0")
                    ? "Only the first save wins, and no one retries."
                    : HasSetting("resend", "blind")
                        ? "A retry that doesn't reread sends the old version, so it always fails."
                    : "Each round has one winner, and the others run out of retries.",
                $"{lost}: not saved!", $"{Store.Label}: version {saved}, {Prose.FormatNumber(failed)} not saved!");
    }
}
