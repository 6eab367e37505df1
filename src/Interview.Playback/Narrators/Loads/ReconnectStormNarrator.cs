using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.ReconnectStorm;
using static Interview.Playback.Drawing.FlowRoute;
using static Interview.Playback.Drawing.RequestFlow;

namespace Interview.Playback.Narrators.Loads;

internal sealed class ReconnectStormNarrator : RequestsNarrator
{
    private const int MaxRoundsPlayed = 8;
    private const double RestartAt = -0.5;
    private const int Minute = ReconnectStormModel.Minute;

    private ReconnectStormModel Storm => field ??= new ReconnectStormModel(Settings);

    public override IReadOnlyList<Slot> Slots => [Client, Request, Service];

    private Slot Client => GetSlot("client", "phone");

    private Slot Request => GetSlot("request", "login");

    private Slot Service => GetSlot("service", "login service");

    private bool BacksOffInStep => HasSetting("reconnect", "backoff") && !Storm.KeepsUp;

    protected override ScenarioResult CreateResult()
    {
        var phones = Settings.Highlight("clients", $" {Client.Plural}");
        var firstRound = Storm.FirstMinute[0];
        var duration = Storm.IsSpread ? Settings.Highlight("wait", " s") : $"{firstRound.Seconds} s";
        var capacity = Settings.Highlight("capacity", $" {Request.Plural}/s");
        return new(
            GetOutcome(),
            DescribeResult(),
            BacksOffInStep
                ? $"[reconnect|Equal waits]: {phones} at once > {capacity}"
                : $"{phones} ÷ {duration} {Equation.FormatComparison(GetAttemptRate(firstRound), Storm.Capacity)} "
                    + capacity,
            new("Tries in 60 s", Prose.FormatNumber(Storm.Attempts)),
            new("Offline after 60 s", Prose.FormatNumber(Storm.IsDrained ? 0 : CountRemaining(Minute))),
            new("Restart delayed by", Prose.FormatTime(Storm.DelaySeconds)));
    }

    protected override RequestsScene CreateScene() =>
        new(Client.PluralLabel, new(GateKind.Retry), Service.Label, Request.Plural)
        { Begin = -5, Pace = 0.5, Cause = new(0, Minute, Storm.IsDrained ? "Drain" : "After a restart") };

    protected override IEnumerable<RequestPhase> ListPhases()
    {
        var online = CreateIdle(RestartAt, $"{Client.FormatCount(Storm.Clients)} are connected.");
        yield return online with { Branch = null, Why = $"The {Service} has nothing to do." };
        yield return CreateIdle(0, Storm.IsDrained ? "They're moved in small groups." : "A restart drops all of them.");
        var decidingIndex = InvariantHolds ? 0 : Math.Min(1, Storm.FirstMinute.Length - 1);
        foreach (var (index, round) in ListRounds().Index())
        {
            yield return CreateIdle(round.Start, $"They all wait equally long, and the {Service} is idle.");
            var phase = CreateRound(round);
            var why = $"{(InvariantHolds ? "No" : "At least one")} {Client} stays offline for over a minute.";
            yield return index == decidingIndex ? phase with { ResultAt = 0.5, Why = why } : phase;
        }

        yield return CreateIdle(Minute, CountRemaining(Minute) == 0 ? "Everyone is back." : "They all wait again.");
    }

    private static double GetAttemptRate(LoginRound round) => (double)round.Phones / round.Seconds;

    private static LoginRound CombineRounds(LoginRound[] rounds) =>
        new(rounds[0].Start, rounds.Length, rounds.Sum(round => round.Phones), rounds.Sum(round => round.Admitted));

    private string DescribeResult()
    {
        if (Storm.OfflineSeconds is not { } seconds)
        {
            return BacksOffInStep
                ? $"The {Client.Plural} back off, but still come back together, so the storm never ends."
                : $"The {Client.Plural} keep crowding each other out, and the storm never ends.";
        }

        if (Storm.IsDrained)
        {
            return $"The {Client.Plural} move before the restart, and each is back in a second.";
        }

        if (BacksOffInStep)
        {
            return $"The {Client.Plural} back off, but still come back together. "
                + $"The last is in after {Prose.FormatTime(seconds)}.";
        }

        var recovery = $"The last {Client} is back after {Prose.FormatTime(seconds)}";
        if (!InvariantHolds)
        {
            return $"{recovery}, missing the one-minute goal.";
        }

        return Storm.KeepsUp
            ? $"{recovery}, and no {Request} is rejected."
            : $"{recovery}, and {Request.Plural} fail along the way.";
    }

    /// <summary>Combines the later rounds when there's one every second, which keeps the frame small.</summary>
    private IEnumerable<LoginRound> ListRounds()
    {
        var laterRounds = Storm.FirstMinute.Skip(MaxRoundsPlayed).Chunk(MaxRoundsPlayed).Select(CombineRounds);
        return Storm.FirstMinute.Take(MaxRoundsPlayed).Concat(laterRounds);
    }

    private RequestPhase CreateIdle(double to, string caption)
    {
        var policy = Settings.Text("reconnect") switch
        {
            "every-second" => "All retry every second",
            "backoff" => "All back off in step",
            "jitter" => "Each waits a random time",
            _ => "Moved in small groups",
        };
        return new(to, caption, new(policy), new("{0} tries/s") { Capacity = Storm.Capacity })
        {
            Seconds = 1.5,
            Branch = new(Storm.IsDrained ? "{0} to move" : "{0} offline", null, CountRemaining(to), CountRemaining(to)),
            Why = to < Minute ? null : $"After a minute, {Prose.FormatNumber(CountRemaining(to))} have yet to log in.",
        };
    }

    private RequestPhase CreateRound(LoginRound round)
    {
        var attempts = GetAttemptRate(round);
        var admitted = (double)round.Admitted / round.Seconds;
        var retries = round.Start > 0 ? attempts : 0;
        var caption = round switch
        {
            { Left: 0 } => $"The {Request.Plural} fit, so every {Client} that tries gets in.",
            { Admitted: 0 } => "Rejecting them takes all the capacity, so none gets in.",
            _ => "Too many try at once, so some have to try again.",
        };
        var idle = CreateIdle(Math.Min(Minute, round.End), caption);
        var look = round.Left > 0 ? SceneStyle.Wrong : (SceneStyle?)null;
        return idle with
        {
            Seconds = Math.Min(round.Start < MaxRoundsPlayed ? 6 : 1, 2 * round.Seconds),
            Branch = idle.Branch! with { Start = CountRemaining(round.Start) },
            Server = idle.Server with { Look = look, Start = attempts, End = attempts, Retries = retries },
            Flows =
            [
                CreateStream(ClientsToGate, FlowMark.Call, attempts - retries, "try"),
                new(GateToServer, FlowMark.Call, attempts - retries),
                CreateStream(RetryLoop, FlowMark.Retry, retries, "retry"),
                CreateStream(ServerToGate, FlowMark.Rejection, attempts - admitted, "rejected"),
                CreateStream(ServerToClients, FlowMark.Answer, admitted, "get in"),
            ],
        };
    }

    private double CountRemaining(double second) =>
        Math.Round(Storm.Clients - Storm.FirstMinute.Sum(round => CountAdmittedBy(round, second)));

    private static double CountAdmittedBy(LoginRound round, double second)
    {
        var elapsedShare = Math.Clamp((second - round.Start) / round.Seconds, 0, 1);
        return round.Admitted * elapsedShare;
    }
}
