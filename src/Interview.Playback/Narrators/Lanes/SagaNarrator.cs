using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class SagaNarrator : LanesNarrator
{
    private const string OrchestratorId = "O";
    private const string EmailServiceId = "R";

    private static readonly string[] Bookings =
        ["Flight", "Hotel", "Car", "Train", "Tour", "Ferry", "Dinner", "Museum"];

    protected override (string Id, string Name)[] Lanes =>
        [.. Run.Trace.Lanes.Select(lane => (lane.Id, GetServiceName(lane.Id)))];

    protected override double TimeShare => 0;

    private RunEvent? Failure =>
        GetEvents(TraceEventKind.Send).FirstOrDefault(runEvent => runEvent.Mentions("cannot be done"));

    private RunEvent? Email => Events.FirstOrDefault(runEvent => runEvent["acted"] == "yes");

    public override IReadOnlyList<Slot> Slots => [Item, Verb, Done, Refusal, Notice, Claim, Leak, .. Steps];

    private Slot Item => GetSlot("item", "trip");

    private Slot Verb => GetSlot("verb", "book");

    private Slot Done => GetSlot("done", "booked");

    private Slot Refusal => GetSlot("refusal", "none left");

    private Slot Notice => GetSlot("notice", "email");

    private Slot Claim => GetSlot("claim", "your flight is booked");

    private Slot Leak => GetSlot("leak", "confirmed the flight");

    private Slot[] Steps =>
        [.. Bookings.Take(GetInt("n")).Select((booking, index) => GetSlot($"step-{index + 1}", booking))];

    private bool IsSafe => HasSetting("retry") && (HasSetting("pending") || !HasSetting("reader"));

    public override ScenarioResult Summarize() => new(
        JudgeDesign(IsSafe),
        DescribeResult(),
        FormatFormula(),
        new KeyFigure("Bookings to cancel", $"{GetFact("compensations")}"),
        new KeyFigure("Ends all or nothing", Prose.FormatPercent(GetFact("clean-chance"))),
        CreateFigure("Email can mislead", "dirty-read"));

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, Lanes, sent => sent.Lane == OrchestratorId ? GetArrowLabel(sent) : "");
        lanes.AddValues("effect", (bar, _) => StyleBooking(bar));
        lanes.AddValues("acted", (bar, _) =>
            bar.Text == "yes" ? bar with { Text = "email sent", Hue = 1, Look = null } : null);
        lanes.AddMarks("cannot be done to", _ => "none left", SceneStyle.Faint);
        lanes.AddViolation("the failed trip left a trace");
        return lanes.Picture;
    }

    protected override string FormatTick(double seconds) => "";

    protected override void Fill(LanesScene picture)
    {
        var messages = GetEvents(TraceEventKind.Receive)
            .Where(runEvent => runEvent.Cause!.Lane == OrchestratorId || runEvent.Lane == EmailServiceId);
        foreach (var message in messages)
        {
            picture.Arrows.Add(CreateArrow(message, GetArrowLabel(message)));
        }

        foreach (var (effect, from, to) in Lanes.SelectMany(lane => ListValues(lane.Id, "effect")))
        {
            picture.Bars.Add(StyleBooking(new Bar(GetLane(from), GetX(from), GetX(to), effect)));
            if (to is null && effect != "undone" && Failure is not null)
            {
                picture.Zones.Add(
                    new Zone(GetLane(from), GetLane(from), GetX(Failure), End, "never canceled") { Known = End });
            }
        }

        if (Failure is not null)
        {
            picture.Marks.Add(new Mark(GetLane(Failure), GetX(Failure), Refusal.Text, Look: SceneStyle.Faint));
        }

        // The trace of a long saga omits the steps in the middle.
        picture.Bars.AddRange(Enumerable.Range(1, (int)GetFact("forward"))
            .Where(step => !ListValues($"T{step}", "effect").Any())
            .Select(step => new Bar(GetLane($"T{step}"), 0, End, "steps not shown", Look: SceneStyle.Faint)));
        FillEmail(picture);
    }

    private string GetServiceName(string laneId) => laneId switch
    {
        OrchestratorId => $"{Item.Label} service",
        EmailServiceId => $"{Notice.Label} service",
        _ => Steps[laneId[1] - '1'].Label, // The steps' lanes are T1, T2, and so on.
    };

    private string DescribeResult()
    {
        var failingStep = GetInt("k");
        if (failingStep == 0)
        {
            return IsSafe
                ? $"The whole {Item} is {Done}."
                : $"The whole {Item} is {Done}, but a failed step could have left a trace.";
        }

        if (failingStep == 1)
        {
            return IsSafe
                ? $"The {Item} fails before anything is {Done}."
                : $"The {Item} fails cleanly, but only because nothing was {Done} yet.";
        }

        if (!Holds("all-or-nothing"))
        {
            return Wording.HidesFix
                ? $"A cancellation can fail, and leave the {Item} partly {Done}."
                : $"Without retries, a failed cancellation leaves the {Item} partly {Done}.";
        }

        if (!InvariantHolds)
        {
            return $"The {Item} is canceled, but {Notice.WithArticle} already {Leak}.";
        }

        return IsSafe
            ? $"The {Item} fails, and is canceled without misleading anyone."
            : $"Without retries, the {Item} is fully canceled only because no cancellation fails.";
    }

    private string FormatFormula()
    {
        var failingStep = GetInt("k");
        if (failingStep == 0)
        {
            return $"All [n|{GetInt("n")} steps] commit, so there's nothing to undo";
        }

        var failure = $"[k|Step {failingStep}] fails";
        if (failingStep == 1)
        {
            return $"{failure}, so there's nothing to undo";
        }

        var cancellations = GetFact("compensations");
        if (!Holds("all-or-nothing"))
        {
            return $"[retry|No retries]: (1 − {Settings.Text("q")})^[k|{cancellations}] "
                + $"{Equation.FormatPercent(GetFact("clean-chance"))} fully undone";
        }

        if (!InvariantHolds)
        {
            return $"{failure}, and step 1 was [pending|not marked pending]";
        }

        return $"{failure} → {Prose.FormatCount(cancellations, "compensating transaction")}";
    }

    private string GetArrowLabel(RunEvent message)
    {
        if (message.Lane == EmailServiceId)
        {
            return "";
        }

        if (message.Mentions("compensate"))
        {
            return "cancel";
        }

        return message.Mentions("final") ? "confirm" : Verb.Text;
    }

    private void FillEmail(LanesScene picture)
    {
        if (Email is not null)
        {
            var undone = ListValues("T1", "effect").FirstOrDefault(value => value.Value == "undone").From;
            picture.Bars.Add(new Bar(
                GetLane(Email), GetX(Email), End, $"{Notice}: \"{Claim.Label}\"|{Notice} sent", Hue: 1));
            if (undone is not null)
            {
                picture.Zones.Add(
                    new Zone(GetLane(Email), GetLane(Email), GetX(undone), End, "no longer true") { Known = End });
            }
        }
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var lastNumber = Failure?.Number ?? int.MaxValue;
        var booked = Events.Where(runEvent => runEvent["effect"] is not null && runEvent.Number <= lastNumber)
            .DistinctBy(runEvent => runEvent.Lane, StringComparer.Ordinal)
            .ToArray();
        yield return CreateOpening(
            $"A trip takes {GetInt("n")} bookings, each in its own database.",
            HasSetting("pending")
                ? "Each starts as \"pending\", and becomes final only once the whole trip is booked."
                : "Each is committed right away, so every other service can see it.");
        if (booked.Length > 0)
        {
            yield return NarrateBookings(booked);
        }

        if (Failure is not null)
        {
            var why = booked.Length > 0
                ? "There's no rollback across databases, so the trip service has to cancel each booking itself."
                : "Nothing has been booked yet.";
            yield return NarrateAt(Failure, $"The {GetLowercaseName(Failure.Lane)} is sold out.", why);
        }

        yield return NarrateOutcome();
    }

    private Moment NarrateBookings(RunEvent[] booked)
    {
        var names = booked.Select(runEvent => GetLowercaseName(runEvent.Lane)).ToArray();
        var state = HasSetting("pending") ? "pending" : "booked";
        var emailX = Email is null ? Begin : GetX(Email);
        return NarrateAt(
            Math.Max(GetX(booked[^1]), emailX),
            $"The {Prose.FormatList(names, "is", "are")} {state}.",
            Email is null ? "No email has gone out." : "Meanwhile, an email goes out: \"Your flight is booked.\"");
    }

    private Moment NarrateOutcome() => Run.Find("outcome")!.Value.Text switch
    {
        "all done" => CreateEnding("The whole trip is booked.", "No step failed, so there's nothing to undo."),
        "half compensated" => CreateEnding(
            "A cancellation fails, and the trip service gives up.",
            "Something stays booked for a trip that isn't happening. "
            + $"Only {Prose.FormatPercent(GetFact("clean-chance"))} of failed trips end cleanly."),
        _ when InvariantHolds =>
            CreateEnding("The failed trip leaves no trace.", "Nothing stays booked, and no one was told that it was."),
        _ => CreateEnding(
            "Everything is canceled, but the customer still has the email.",
            "A saga has no isolation: the email service acted on a booking that was later canceled."),
    };

    private string GetLowercaseName(string lane) => char.ToLowerInvariant(GetName(lane)[0]) + GetName(lane)[1..];

    private Bar StyleBooking(Bar bar) => bar.Text switch
    {
        "done" => bar with { Text = Done.Text, Look = SceneStyle.Filled },
        "undone" => bar with { Text = "canceled|✕", Look = SceneStyle.Faint },
        _ => bar with { Look = SceneStyle.Believed, Hue = 1 },
    };
}
