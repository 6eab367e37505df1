using Interview.Playback.Drawing;
using Interview.Playback.Narrators.Loads;
using Interview.Simulation.Formulas.Resilience;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.CircuitBreaker;

using static Interview.Playback.Drawing.FlowRoute;
using static Interview.Playback.Drawing.RequestFlow;

namespace Interview.Playback.Narrators.Breakers;

/// <summary>Narrates a breaker whose calls fail at once.</summary>
internal sealed class CircuitBreakerNarrator : RequestsNarrator
{
    /// <summary>A trial call takes no time in the model. Here, its round trip fits between any two calls.</summary>
    private const double OneWaySeconds = 0.0004;
    private const int WindowSeconds = CircuitBreakerModel.WindowSeconds;
    private const int MaxPeriodsPlayed = 4;

    private BreakerTimeline Timeline => field ??= BreakerTimeline.Of(Settings);

    private BreakerStay[] OpenPeriods => field ??= [.. Timeline.Stays.Where(stay => stay.Phase == BreakerPhase.Open)];

    private double Outage => Timeline.OutageSeconds;

    private bool HasBreaker => !HasSetting("breaker", "none");

    private bool Opens => OpenPeriods.Length > 0;

    private bool IsOpenTooLong => Opens && GetInt("open") > Outage;

    private int Rate => GetInt("rate");

    private int Threshold => Math.Max(GetInt("threshold"), HasSetting("breaker", "ratio") ? 2 : 1);

    /// <summary>The most failures that the breaker can count. A ratio breaker sees only those in its window.</summary>
    private int MaxCounted => HasSetting("breaker", "ratio") ? Math.Min(Threshold, WindowSeconds * Rate) : Threshold;

    private double RecoveredAt => Opens ? Timeline.Stays[^1].FromSeconds : Outage;

    /// <summary>The seconds of healthy traffic that the scene shows before the outage and after the recovery.</summary>
    private double Margin => Math.Max(1, RecoveredAt) / 5;

    private bool CanOpen => HasBreaker && MaxCounted == Threshold;

    private bool OpensWithoutRejecting => Opens && Timeline.Refused == 0;

    private RequestFlow Sent => CreateStream(ClientsToGate, FlowMark.Call, Rate, "sent");

    private RequestFlow[] Passing => [Sent, new(GateToServer, FlowMark.Call, Rate)];

    private RequestFlow[] Blocked =>
        Timeline.Refused == 0 ? Passing : [Sent, CreateStream(TurnBack, FlowMark.Rejection, Rate, "rejected")];

    public override IReadOnlyList<Slot> Slots => [Client, Service];

    private Slot Client => GetSlot("client", "app");

    private Slot Service => GetSlot("service", "service");

    protected override ScenarioResult CreateResult() => new(
        JudgeDesign(CanOpen, IsOpenTooLong || OpensWithoutRejecting),
        DescribeResult(),
        FormatFormula(),
        new("Rejected", Prose.FormatCount(Timeline.Refused, "call")),
        new("Failed", Prose.FormatCount(Timeline.Failed, "call")),
        CreateFigure("Opens after", "opens-at"));

    public override bool IsRelevant(string name) =>
        name is not (CircuitBreakerScenario.Stalled or CircuitBreakerScenario.ThreadsLast);

    protected override Narrator ChooseFor(Settings settings) =>
        settings.Whole("timeout") > 0 || settings.Whole("threads") > 0 ? new ThreadPoolNarrator() : this;

    protected override RequestsScene CreateScene() =>
        new(Client.Label, new(HasBreaker ? GateKind.Breaker : GateKind.None), Service.Label, "calls")
        {
            Begin = -Margin,
            Pace = Margin / 2,
            Cause = Outage > 0 ? new(0, Outage, $"{Outage} s outage") : null,
        };

    protected override IEnumerable<RequestPhase> ListPhases()
    {
        var healthy = new RequestPhase(
            0,
            $"The {Service} is healthy, and every call goes through.",
            GetClosedBreaker(0),
            GetService(0, 0, 0),
            [.. Passing, CreateStream(ServerToClients, FlowMark.Answer, Rate, "answered")])
        { Seconds = 2, Why = $"The {Client} makes {Prose.FormatCount(Rate, "call")} a second." };
        var recovered = healthy with
        {
            To = RecoveredAt + Margin,
            Caption = Opens ? "The breaker closes, and calls flow again." : $"The {Service} is up, and calls succeed.",
            Server = GetService(RecoveredAt + Margin, Timeline.Failed, Timeline.Failed),
            Why = $"In all, {Prose.FormatCount(Timeline.Refused, "call was", "calls were")} rejected.",
            ResultAt = Outage == 0 ? 0.5 : null,
        };
        return [healthy, .. ListFailurePhases(), .. ListOpenPhases(), recovered];
    }

    private string DescribeResult()
    {
        if (InvariantHolds && !CanOpen)
        {
            return "Nothing would stop the calls, but no outage lasts long enough to hurt.";
        }

        if (Outage == 0)
        {
            return $"The {Service} stays up, and no call fails.";
        }

        if (OpensWithoutRejecting)
        {
            return "The breaker opens so briefly that every call goes through as a trial.";
        }

        if (IsOpenTooLong)
        {
            return $"The {Service} is back after {Outage} s, but calls are rejected for {GetInt("open")} s.";
        }

        var failed = $"{Prose.FormatCount(Timeline.Failed, "call hits", "calls hit")} the failing {Service}";
        if (Opens)
        {
            return $"The breaker opens, so {failed} instead of {Prose.FormatNumber(Timeline.Requests)}.";
        }

        if (Wording.HidesFix)
        {
            return $"{failed}.";
        }

        return HasBreaker ? $"The breaker stays closed, so {failed}." : $"With no breaker, {failed}.";
    }

    private string FormatFormula()
    {
        if (IsOpenTooLong)
        {
            return $"{Settings.Highlight("open", " s")} open > {Settings.Highlight("outage", " s")} down";
        }

        var formula = Opens
            ? $"[threshold|{Threshold}] to open it + {Prose.FormatCount(GetFact("failed-probes"), "failed trial call")}"
            : $"{Settings.Highlight("rate", "/s")} × {Settings.Highlight("outage", " s")}";
        return $"{formula} {Equation.FormatResult(Timeline.Failed)}";
    }

    private RequestPhase[] ListFailurePhases()
    {
        var to = Opens ? OpenPeriods[0].FromSeconds : Outage;
        var count = Opens ? Threshold : Timeline.Failed;
        var failures = Opens
            ? CreateCalls(ServerToGate, FlowMark.Failure, "calls fail", count)
            : CreateStream(ServerToClients, FlowMark.Failure, Rate, "fail");
        var caption = HasBreaker && !Opens
            ? "The breaker sees too few calls to open."
            : $"The {Service} is down, and every call still goes to it.";
        var failedCalls = Prose.FormatCount(count, "call fails", "calls fail");
        RequestPhase phase = new(to, caption, GetClosedBreaker(count), GetService(to, 0, count))
        {
            Flows = [.. Passing, failures],
            Seconds = Opens ? 3 : 7,
            Marker = Opens ? new(FlowMark.Failure, "opens") : null,
            Why = InvariantHolds ? $"{failedCalls}." : $"{failedCalls}, with no limit.",
            ResultAt = 1,
        };
        if (!HasBreaker || count <= MaxCounted)
        {
            return [phase];
        }

        // Once the window is full, the breaker forgets failures as fast as it counts them.
        return
        [
            phase with { To = WindowSeconds, Server = GetService(to, 0, MaxCounted), Seconds = 3, Why = null },
            phase with { Gate = phase.Gate with { Start = MaxCounted }, Server = GetService(to, MaxCounted, count) },
        ];
    }

    /// <summary>Plays the first and last open periods in full, and those in between as one phase.</summary>
    private IEnumerable<RequestPhase> ListOpenPhases()
    {
        if (OpenPeriods.Length <= MaxPeriodsPlayed)
        {
            return OpenPeriods.SelectMany(ListPeriodPhases);
        }

        var between = new RequestPhase(
            OpenPeriods[^1].FromSeconds,
            $"Another trial call fails {Prose.FormatInterval(GetInt("open"))}.",
            new("Breaker open", SceneStyle.Paused) { Opening = 1 },
            GetService(Outage, Threshold + 1, Timeline.Failed),
            Blocked)
        { Seconds = 6, Marker = new(FlowMark.Failure, $"trial {OpenPeriods.Length - 1}") };
        var last = ListPeriodPhases(OpenPeriods[^1], OpenPeriods.Length - 1);
        return [.. ListPeriodPhases(OpenPeriods[0], 0), between, .. last];
    }

    private IEnumerable<RequestPhase> ListPeriodPhases(BreakerStay period, int index)
    {
        var failed = Threshold + index;
        var trialAt = period.ToSeconds - (2 * OneWaySeconds);
        var downUntil = Math.Min(trialAt, Outage);
        var isLast = period == OpenPeriods[^1];
        var down = CreateWait(period.FromSeconds, downUntil, $"Calls fail fast, so the {Service} can recover.");
        var up = CreateWait(downUntil, trialAt, $"The {Service} is back, but the breaker doesn't know yet.");
        yield return down with { Why = isLast ? $"Until it closes, the {Client} needs a fallback." : null };
        yield return IsOpenTooLong || period.FromSeconds >= Outage ? up : up with { ResultAt = null };

        var trial = new RequestPhase(
            period.ToSeconds - OneWaySeconds,
            $"Time's up. One trial call tests the {Service}.",
            new("Breaker half-open", SceneStyle.Paused, Note: "one call at a time") { Opening = 0.3 },
            GetService(period.ToSeconds, failed, failed),
            [.. Blocked, CreateCalls(GateToServer, FlowMark.Call, "trial call")])
        { Seconds = 1.5 };
        yield return trial;

        var mark = isLast ? FlowMark.Answer : FlowMark.Failure;
        var count = isLast ? GetInt("probes") : 1;
        var otherCalls = count == 1 ? Blocked : Passing;
        yield return trial with
        {
            To = isLast ? RecoveredAt : period.ToSeconds,
            Caption = isLast ? $"{Prose.FormatCount(count, "trial call works", "trial calls work")}." : "It fails.",
            Server = trial.Server with { End = isLast ? failed : failed + 1 },
            Flows = [.. otherCalls, CreateCalls(ServerToGate, mark, "trial call", count)],
            Marker = new(mark, "trial"),
        };

        RequestPhase CreateWait(double from, double to, string caption) => new(
            to, caption, GetOpenBreaker(trialAt - from, trialAt - to), GetService(to, failed, failed), Blocked)
        { Seconds = Math.Max(0.1, 2 * (to - from) / Margin), ResultAt = 0.5, Why = "Only a trial call can tell." };
    }

    private PartState GetOpenBreaker(double start, double end) =>
        new("Breaker open", SceneStyle.Paused, Math.Round(start), Math.Round(end), "next trial in {0} s")
        { Capacity = GetInt("open"), Opening = 1 };

    private PartState GetClosedBreaker(int failures)
    {
        if (!HasBreaker)
        {
            return new(Text: null);
        }

        var note = $"{{0}} of {Threshold} failures";
        if (HasSetting("breaker", "ratio"))
        {
            note += $" in {WindowSeconds} s";
        }

        return new("Breaker closed", null, 0, Math.Min(failures, MaxCounted), note) { Capacity = Threshold };
    }

    private PartState GetService(double time, double start, double end) => time > 0 && time <= Outage
        ? new("{0} failed", SceneStyle.Wrong, start, end, "Down")
        : new("{0} failed", null, start, end, "Healthy");
}
