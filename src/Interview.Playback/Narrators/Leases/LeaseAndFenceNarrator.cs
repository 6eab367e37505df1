using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.LeaseAndFence;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Leases;

/// <summary>Describes and draws two workers' leases, and what storage does with their writes.</summary>
internal sealed class LeaseAndFenceNarrator : Narrator<LeaseResult>
{
    /// <summary>What each event adds to the scene's clock, so that simultaneous events appear in turn.</summary>
    private const double EventDuration = 0.05;

    /// <summary>The index of the event in which the lock service tells B to wait.</summary>
    private const int BWaitsEvent = 3;

    protected override ImmutableArray<StageRow> Rows =>
        StageActionReader.ReadStage("Worker A | Worker B / Lock service | Storage");

    private LeaseStory Story => Result.Story;

    private IReadOnlyList<RunEvent> Timeline => field ??= RunEvent.CreateAll(Result.FullTrace);

    private RunEvent[] Writes => field ??= [.. Timeline.Where(runEvent => runEvent.Data is LeaseEvent.WriteResult)];

    /// <summary>The arrival of B's read at storage, which is where the story says that B gets the lock.</summary>
    private RunEvent ReadOfB =>
        Timeline.First(runEvent => runEvent.Cause?.Data is LeaseEvent.Request { Kind: StorageStepKind.Read });

    private bool IsSafe => Story.Fences && Story.Announces;

    /// <summary>Why nothing is lost. A late write is harmless while B is still waiting to start.</summary>
    private string HarmlessWrite => Lateness < 0 ? "A writes in time" : "A writes late, before B reads";

    private string Takeover => Result.TakeoverSeconds > 0
        ? $"B takes over {FormatSeconds(Result.TakeoverSeconds)} later"
        : "B has already taken over";

    private double Lateness => Result.WriteSeconds - Result.ExpirySeconds;

    public override IReadOnlyList<Slot> Slots => [Actor, Item, Store];

    private Slot Actor => GetSlot("actor", "worker");

    private Slot Item => GetSlot("item", "data");

    private Slot Store => GetSlot("store", "storage");

    private string StoreInSentence => Store.IsDefault ? Store.Text : $"the {Store}";

    private LeaseLabels Labels => new(Actor.Label, Store.Label, Item.Text, ShowsTokens: !Wording.HidesFix);

    public override ScenarioResult Summarize() => new(
        JudgeDesign(IsSafe),
        DescribeOutcome(),
        FormatWriteTime(),
        CreateLatenessFigure(),
        new KeyFigure(Story.GivesUp ? "Unsafe after a no" : "Unsafe pauses", FormatUnsafePauses()),
        new KeyFigure("Failover wait", $"Up to {Result.FailoverSeconds} s"))
    {
        Hint = "A longer TTL outlasts more pauses, but slows failover.",
    };

    public override StageScene Draw(Situation situation) =>
        new LeaseSceneBuilder(Result, Timeline, GetTime, Labels).Build();

    /// <summary>Stops when B gets the lock. Both workers' tokens are part of that.</summary>
    public override StageScene DrawStart()
    {
        var events = Timeline.TakeWhile(runEvent => runEvent.Data is not LeaseEvent.Request).ToList();
        return new LeaseSceneBuilder(Result, events, GetTime, Labels with { ShowsTokens = true }).Build();
    }

    public override StageScene DrawSteered(SteeredRun run, Situation steps) =>
        new LeaseSceneBuilder(Result, RunEvent.CreateAll(run.Raw), run.GetSceneTime, Labels).Build();

    public override double GetTime(int number) => Timeline[number].Seconds + (number * EventDuration);

    protected override IEnumerable<Moment> BuildMoments() =>
    [
        NarrateAt(
            Events[BWaitsEvent],
            $"A gets the lock for {Prose.FormatTime(Result.TtlSeconds)}, with token 33. B has to wait.",
            Story.Fences
                ? "Storage rejects a token that's lower than one it has seen."
                : "Storage doesn't look at the tokens."),
        .. Timeline.Select(NarrateEvent).OfType<Moment>(),
    ];

    private static string FormatSeconds(double seconds) => $"{Prose.FormatNumber(Math.Round(seconds, 1))} s";

    private KeyFigure CreateLatenessFigure()
    {
        if (Story.GivesUp || Story.Crashes)
        {
            return new KeyFigure("A writes", "Never");
        }

        return new KeyFigure(Lateness < 0 ? "A is early by" : "A is late by", FormatSeconds(Math.Abs(Lateness)));
    }

    private string DescribeOutcome() => Story switch
    {
        { Crashes: true } when IsSafe => $"A crashes, and {Takeover}.",
        { Crashes: true } => $"A crashes, and {Takeover}, but a pause could lose data.",
        { GivesUp: true } when IsSafe => "A asks in time and stops. Otherwise, fencing would reject its late write.",
        { GivesUp: true } => "A asks in time and stops, but a pause right after a yes would lose data.",
        { StepOfA.Applied: false, Announces: false } =>
            $"{Prose.Capitalize(StoreInSentence)} rejects A's late write, but only because B has already written.",
        { StepOfA.Applied: false } =>
            $"{Prose.Capitalize(StoreInSentence)} rejects A's late write: token 33 is older than 34.",
        { Lost: null, Fences: false } => $"{HarmlessWrite}, but without fencing, a longer pause or delay loses data.",
        { Lost: null, Announces: false } => $"{HarmlessWrite}, but fencing only takes effect once B has written.",
        { Lost: null } when Lateness >= 0 => $"{HarmlessWrite}, so nothing is lost.",
        { Lost: null } => "A writes while it still holds the lease, so nothing is lost.",
        { Lost: LeaseLanes.B } => $"A writes after its lease has expired and overwrites B's {Item}.",
        { Fences: true } => $"A's write gets in before {StoreInSentence} sees token 34, and is lost.",
        _ => "A writes after B has read, so B overwrites a write it never saw.",
    };

    private string FormatWriteTime()
    {
        var expiry = $"[ttl|{FormatSeconds(Result.ExpirySeconds)}]";
        if (Story.Crashes)
        {
            return $"A crashes at {Result.PauseStartSeconds} s, and its lease expires at {expiry}";
        }

        if (Story.GivesUp)
        {
            return $"A asks at {Result.PauseStartSeconds} s, and its lease expires at {expiry}";
        }

        var relation = Lateness switch
        {
            < 0 => $"before expiry at {expiry}",
            > 0 => $"after expiry at {expiry}",
            _ => "just as the [ttl|lease] expires",
        };
        return $"A writes at {Result.PauseStartSeconds} + [pause|{Result.PauseSeconds}] = "
            + $"{Result.WriteSeconds} s, {relation}";
    }

    private string FormatUnsafePauses() => Result.UnsafePauses switch
    {
        [] => "None",
        [var only] => $"{only} s",
        [var shortest, .., LeaseAndFenceScenario.MaxPause] => $"{shortest} s or more",
        [var shortest, .., var longest] => $"{shortest} to {longest} s",
    };

    private Moment? NarrateEvent(RunEvent runEvent)
    {
        if (runEvent.Data is LeaseEvent.Check)
        {
            var reason = Story.GivesUp ? "It isn't, so A stops." : "It is, but that answer can go out of date.";
            return NarrateWithTime(runEvent, "A asks whether its token is still current.", reason);
        }

        if (runEvent.Kind == TraceEventKind.Crash)
        {
            return NarrateWithTime(runEvent, "A crashes.", "It can't release the lock, so only the TTL frees it.");
        }

        if (runEvent.Kind == TraceEventKind.Pause)
        {
            var reason = Result.Renews
                ? "The thread that renews its lease pauses, too."
                : "It can't tell that time is passing.";
            return NarrateWithTime(runEvent, $"A pauses for {Prose.FormatTime(Result.PauseSeconds)}.", reason);
        }

        if (runEvent == ReadOfB)
        {
            var reason = Story.Announces
                ? "B shows its token, 34, to storage before it reads."
                : "B has token 34, and reads the file.";
            var start = Story.WaitOfBMs > 0 ? "has waited one more TTL" : "gets the lock";
            return NarrateWithTime(runEvent, $"A's lease has expired, and B {start}.", reason);
        }

        return Writes.Contains(runEvent) ? NarrateWrite(runEvent, runEvent.Cause!.Lane) : null;
    }

    private Moment NarrateWrite(RunEvent write, string worker)
    {
        var isLastWrite = write == Writes[^1];
        if (isLastWrite && !InvariantHolds)
        {
            return NarrateWithTime(
                write,
                $"{worker} writes, and {Story.Lost}'s data is gone.",
                $"{worker} never saw that write. A didn't know its lease had expired, and the lock couldn't stop it.");
        }

        if (worker == LeaseLanes.A && !Story.StepOfA.Applied)
        {
            return NarrateWithTime(
                write, "A writes, and storage rejects it.", "Its token is 33, and storage has seen 34.");
        }

        var reason = worker switch
        {
            LeaseLanes.A when Lateness >= 0 => "Its lease has expired, but storage accepts the write.",
            LeaseLanes.B when isLastWrite => "It has seen every earlier write, so nothing is lost.",
            _ => "It holds the lock, so that's fine.",
        };
        return NarrateWithTime(write, $"{worker} writes.", reason);
    }

    private Moment NarrateWithTime(RunEvent runEvent, string action, string reason) =>
        NarrateAt(GetTime(runEvent.Number), $"At {FormatSeconds(runEvent.Seconds)}, {action}", reason);
}
