using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.CacheRace;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class CacheRaceNarrator : LanesNarrator
{
    private const int ReaderLane = 0;
    private const int CacheLane = 1;
    private const int DatabaseLane = 2;
    private const string DeleteLabel = "delete";

    // The trace always has these prices, whatever the picture calls them.
    private const string OldPrice = "$40";
    private const string NewPrice = "$45";

    public override IReadOnlyList<Slot> Slots => [Item, OldValue, NewValue];

    protected override (string Id, string Name)[] Lanes =>
        [("reader", "Reader"), ("cache", "Cache"), ("database", "Database"), ("writer", "Writer")];

    protected override double TimeShare => 0.2;

    private RunEvent Stall => Events.First(runEvent => runEvent.Data is CacheRaceEvent.Stall);

    private RunEvent Invalidation =>
        GetEvents(TraceEventKind.Receive, "cache").First(runEvent => runEvent.Cause!.Lane == "writer");

    private RunEvent StoreByReader =>
        GetEvents(TraceEventKind.Receive, "cache")
            .First(runEvent => runEvent.Cause!.Data is CacheRaceEvent.OldPrice);

    private Slot Item => GetSlot("item", "price");

    private Slot OldValue => GetSlot("old-value", "$40");

    private Slot NewValue => GetSlot("new-value", "$45");

    public override ScenarioResult Summarize()
    {
        var times = new StaleTimes(Settings);
        var duration = times.Seconds is { } seconds ? Prose.FormatTime(seconds) : "Until next write";
        var dependsOnTiming = times is { IsDeletedAgain: true, Ttl: 0 or > StaleTimes.MaxSeconds };
        return new(
            JudgeDesign(isSafe: !dependsOnTiming),
            DescribeResult(times, duration, dependsOnTiming),
            DescribeCause(times),
            new KeyFigure("Staleness", duration),
            new KeyFigure("Staleness allowed", Prose.FormatTime(StaleTimes.MaxSeconds)),
            times.IsVersionForgotten // The count of interleavings assumes that nothing expires.
                ? new KeyFigure("Version lifetime", Prose.FormatTime(times.Ttl))
                : new KeyFigure("Stale interleavings", $"{GetFact("stale")} of {GetFact("schedules")}"));
    }

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, Lanes, sent => FindLabel(sent) ?? "");
        lanes.AddValues("price", (bar, change) =>
            change.Lane is "cache" or "database" ? bar with { Hue = GetHue(bar.Text) } : null);
        lanes.AddMarks(runEvent => runEvent.Data is CacheRaceEvent.Rejection, "rejected", SceneStyle.Faint);
        lanes.AddViolation($"should be {NewValue}");
        return lanes.Picture;
    }

    protected override double GetWidth(RunEvent runEvent)
    {
        var isDrawn = IsStep(runEvent) || runEvent.Kind == TraceEventKind.Timer;
        var followsPause = runEvent == StoreByReader.Cause || runEvent == Invalidation.Cause;
        return isDrawn || followsPause ? 1 : 0.08;
    }

    protected override void Fill(LanesScene picture)
    {
        var change = ListValues("database", "price").Last().From;
        picture.Arrows.AddRange(Events.Where(IsStep).Select((arrival, index) => CreateStepArrow(arrival, index + 1)));
        var stallLabel = $"stalls, holding {OldValue}|stalls";
        picture.Bars.Add(
            new Bar(DatabaseLane, Begin, GetX(change), OldValue.Text, GetHue(OldPrice), SceneStyle.Filled));
        picture.Bars.Add(new Bar(DatabaseLane, GetX(change), End, NewValue.Text, GetHue(NewPrice), SceneStyle.Filled));
        picture.Bars.Add(
            new Bar(ReaderLane, GetX(Stall), GetX(StoreByReader.Cause), stallLabel, Hue: 1, SceneStyle.Paused));
        foreach (var (price, from, to) in ListValues("cache", "price").Where(value => value.Value != "none"))
        {
            var isStale = price == OldPrice;
            var label = isStale ? $"{OldValue}, stale|{OldValue}" : NewValue.Text;
            picture.Bars.Add(new Bar(CacheLane, GetX(from), GetX(to), label, GetHue(price), SceneStyle.Filled));
            if (isStale && !InvariantHolds)
            {
                picture.Zones.Add(
                    new Zone(CacheLane, CacheLane, GetX(from), GetX(to), $"should be {NewValue}") { Known = End });
            }

            if (to is not null)
            {
                var hasExpired = to.Kind == TraceEventKind.Timer;
                var text = hasExpired ? "expired" : "deleted";
                picture.Marks.Add(new Mark(CacheLane, GetX(to), "", text, Hue: hasExpired ? 2 : 3));
            }
        }

        AddCacheMarks(picture);
    }

    private void AddCacheMarks(LanesScene picture)
    {
        if (!HasSetting("policy", "versioned"))
        {
            var effect = HasSetting("policy", "lease") ? "lease canceled" : "nothing to delete";
            picture.Marks.Add(new Mark(CacheLane, GetX(Invalidation), "", effect));
        }

        if (StoreByReader.Data is CacheRaceEvent.Rejection)
        {
            picture.Marks.Add(new Mark(CacheLane, GetX(StoreByReader), "rejected", Look: SceneStyle.Faint));
        }
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            Stall,
            $"A reader misses the cache, gets {OldValue} from the database, and stalls.",
            HasSetting("policy", "lease")
                ? $"On the miss, the cache gave it a token, which it needs to store {Item.WithArticle}."
                : $"It's about to store that {Item} in the cache.");
        var cacheUpdate = HasSetting("policy", "versioned") ? "stores it in" : "deletes it from";
        yield return NarrateAt(
            Invalidation, $"The writer changes the {Item} to {NewValue}, and {cacheUpdate} the cache.", Rule);
        yield return NarrateAt(
            StoreByReader.Cause!,
            $"After {Prose.FormatTime(GetInt("stall"))}, the reader stores its {OldValue}.",
            $"It doesn't know that the {Item} has changed.");
        yield return NarrateEnding();
    }

    private Moment NarrateEnding()
    {
        if (StoreByReader.Data is CacheRaceEvent.Rejection)
        {
            var why = HasSetting("policy", "lease")
                ? "The delete invalidated the reader's token."
                : "It already has a newer version.";
            return CreateEnding("The cache rejects it.", why);
        }

        var staleSeconds = GetFact("stale-for");
        var happens = double.IsNaN(staleSeconds)
            ? $"The old {Item} stays in the cache until the next change."
            : $"The old {Item} stays in the cache for {Prose.FormatTime(staleSeconds)}.";
        if (InvariantHolds)
        {
            return CreateEnding(happens, $"Readers get the wrong {Item}, but for no more than a minute.");
        }

        return CreateEnding(
            happens,
            "The reader stored it after the delete, and nothing removes it in time. That happens in "
                + $"{Prose.FormatNumber(GetFact("stale"))} of the {Prose.FormatNumber(GetFact("schedules"))} "
                + "possible interleavings.");
    }

    private string DescribeResult(StaleTimes times, string duration, bool dependsOnTiming)
    {
        if (times.Seconds == 0)
        {
            return $"The cache rejects the slow reader's old {Item}.";
        }

        if (times.Seconds is null)
        {
            return $"A slow reader puts the old {Item} back, and it stays there.";
        }

        if (dependsOnTiming)
        {
            return $"The old {Item} is gone in {duration}, but only because the reader beat the second delete.";
        }

        return InvariantHolds
            ? $"A slow reader puts the old {Item} back, but only for {duration}."
            : $"A slow reader puts the old {Item} back for {duration}.";
    }

    private string Rule => Settings.Text("policy") switch
    {
        "delete-twice" =>
            $"There's nothing to delete yet. The writer will delete again in {Prose.FormatTime(GetInt("again"))}.",
        "versioned" => $"The new {Item} has version 2.",
        _ => "There's nothing to delete yet.",
    };

    /// <summary>Whether a message arrives that reads or changes a value. Those are drawn, and numbered.</summary>
    private bool IsStep(RunEvent runEvent) =>
        runEvent is { Kind: TraceEventKind.Receive, Cause.Lane: not "cache" } && FindLabel(runEvent.Cause) is not null;

    private Arrow CreateStepArrow(RunEvent arrival, int number)
    {
        var value = FindLabel(arrival.Cause!);
        if (value == DeleteLabel)
        {
            return CreateArrow(arrival, $"{number}. {DeleteLabel}") with { Hue = 3 };
        }

        // The reader's labels stay clear of the database's name and of the stale value's warning.
        (string Verb, double? LabelAt) step = (arrival.Cause!.Lane, arrival.Lane) switch
        {
            (_, "reader") => ("read", 0.5),
            (_, "database") => ("write", null),
            ("reader", _) => ("store", 0.25),
            _ => ("store", null),
        };
        var name = $"{number}. {step.Verb}";
        var hue = GetHue(arrival.Cause.Lane == "writer" ? NewPrice : OldPrice);
        return CreateArrow(arrival, $"{name} {value}|{name}") with { Hue = hue, LabelAt = step.LabelAt };
    }

    private string? FindLabel(RunEvent sent) => sent.Data switch
    {
        CacheRaceEvent.OldPrice => OldValue.Text,
        CacheRaceEvent.NewPrice => NewValue.Text,
        CacheRaceEvent.Delete => DeleteLabel,
        CacheRaceEvent.Miss => "miss",
        _ => null,
    };

    private static int GetHue(string price) => price == OldPrice ? 5 : 0;

    private static string DescribeCause(StaleTimes times)
    {
        var stall = $"[stall|stall {times.Stall} s]";
        var again = $"[again|Second delete {times.Again} s]";
        var ttl = $"[ttl|TTL {Prose.FormatNumber(times.Ttl)} s]";
        return times switch
        {
            { Policy: "lease" } => "The delete cancels the reader's [policy|lease]",
            { IsStored: false } => "Reader's [policy|version 1] < cached [policy|version 2]",
            { IsVersionForgotten: true } => $"{ttl} ≤ {stall}: the newer version is gone",
            { IsDeletedAgain: true } => $"{again} − {stall} = {times.Seconds} s",
            { Ttl: > 0 } => $"{ttl} {(times.Holds ? "≤" : ">")} {StaleTimes.MaxSeconds} s allowed",
            { Policy: "delete-twice" } => $"{again} ≤ {stall}, and [ttl|no TTL]",
            _ => $"Stored [stall|{times.Stall} s] after the [policy|delete], with [ttl|no TTL]",
        };
    }
}
