using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.ReconnectStorm;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

internal sealed class ReconnectStormNarrator : Narrator
{
    private const double Restart = -0.5;
    private const int Minute = ReconnectStormModel.Minute;

    private ReconnectStormModel Storm => field ??= new ReconnectStormModel(Settings);

    public override IReadOnlyList<Slot> Slots => [Client, Request, Service];

    private Slot Client => GetSlot("client", "phone");

    private Slot Request => GetSlot("request", "login");

    private Slot Service => GetSlot("service", "login service");

    public override StageScene Draw(Situation situation) => new LoadScene(
        "s",
        new Panel(
            $"{Request.PluralLabel} per second",
            new Curve(
                CurveKind.Served, "get in", SampleEachSecond(second => ListRoundsAt(second).Sum(GetAdmissionRate))),
            new Curve(CurveKind.Capacity, "could be handled", [[Restart, Storm.Capacity]]),
            new Curve(CurveKind.Demand, "try", SampleEachSecond(second => ListRoundsAt(second).Sum(GetAttemptRate)))))
    {
        Begin = -5,
        End = Minute - 0.01,
        Parts =
        [
            new Subsystem(
                Client.PluralLabel,
                [
                    new PartState(Restart - 1, $"{Prose.FormatNumber(Storm.Clients)} online"),
                    .. SampleEachSecond(CountRemaining).Select(point => point[1] == 0
                        ? new PartState(point[0], "all online", SceneStyle.Right)
                        : new PartState(point[0], $"{Prose.FormatNumber(point[1])} {WaitingLabel}", SceneStyle.Paused)),
                ]),
            new Subsystem(
                Service.Label,
                [.. SampleEachSecond(second => ListRoundsAt(second).Sum(GetAttemptRate)).Select(GetLoginState)]),
        ],
    };

    private string WaitingLabel => Storm.IsDrained ? "still to move" : "offline";

    public override ScenarioResult Summarize()
    {
        var phones = Settings.Highlight("clients", $" {Client.Plural}");
        var sentence = Storm.OfflineSeconds switch
        {
            null => $"The {Client.Plural} keep crowding each other out, and the storm never ends.",
            _ when Storm.IsDrained => $"The {Client.Plural} move before the restart, and each is back in a second.",
            int seconds when !IsKept =>
                $"The last {Client} is back after {Prose.FormatTime(seconds)}, missing the one-minute goal.",
            int seconds => $"The last {Client} is back after {Prose.FormatTime(seconds)}, "
                + (Storm.KeepsUp ? $"and no {Request} is rejected." : $"and {Request.Plural} fail along the way."),
        };
        return new(
            GetOutcome(),
            sentence,
            $"{phones} ÷ {(Storm.IsSpread ? Settings.Highlight("wait", " s") : $"{Storm.FirstMinute[0].Seconds} s")} "
                + $"{Equation.FormatComparison(GetAttemptRate(Storm.FirstMinute[0]), Storm.Capacity)} "
                + Settings.Highlight("capacity", $" {Request.Plural}/s"),
            new("Tries in 60 s", Prose.FormatNumber(Storm.Attempts)),
            new("Offline after 60 s", Prose.FormatNumber(Storm.IsDrained ? 0 : CountRemaining(Minute))),
            new("Restart delayed by", Prose.FormatTime(Storm.DelaySeconds)))
        {
            Time = 0.5, // The first second is the busiest.
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var (phones, first) = (Prose.FormatNumber(Storm.Clients), Storm.FirstMinute[0]);
        yield return NarrateAt(
            Restart / 2,
            Storm.IsDrained
                ? $"Before it restarts, the server disconnects its {phones} phones in small groups."
                : $"The server restarts, and {phones} phones lose their connection.",
            $"Each has to log in again, and the login service can handle {Prose.FormatNumber(Storm.Capacity)} a "
                + "second.");
        yield return NarrateAt(
            0.9,
            $"In the first second, {Prose.FormatNumber(Math.Round(GetAttemptRate(first)))} try to log in.",
            GetAttemptRate(first) <= Storm.Capacity ? "That fits, and all of them get in."
                : GetInt("rejection") > 0
                    ? $"That's too many, and turning one away still costs {GetInt("rejection")}% as much as a login."
                : "That's too many, so some are turned away.");
        yield return NarrateAt(
            Minute,
            Storm.OfflineSeconds is { } seconds
                ? $"Phones are offline for up to {Prose.FormatTime(seconds)}."
                : $"A minute later, {Prose.FormatNumber(CountRemaining(Minute))} phones are still offline.",
            Storm.IsDrained ? $"Logins are spread out, but the restart waits {Prose.FormatTime(Storm.DelaySeconds)}."
            : IsKept ? "The login service gets through all of them within a minute."
            : Storm.OfflineSeconds is null ? "Their retries crowd each other out, so the storm never ends."
            : "The logins drag on past the minute you promised.");
    }

    private static double GetAdmissionRate(LoginRound round) => (double)round.Admitted / round.Seconds;

    private static double GetAttemptRate(LoginRound round) => (double)round.Phones / round.Seconds;

    private static IReadOnlyList<double[]> SampleEachSecond(Func<double, double> value) =>
        Curve.ToStepPoints(
            Enumerable.Range(0, Minute).Select(second => (double)second).Prepend(Restart)
                .Select(second => (second, value(second))));

    private IEnumerable<LoginRound> ListRoundsAt(double second) =>
        Storm.FirstMinute.Where(round => round.Start <= second && second < round.End);

    private PartState GetLoginState(double[] tries) =>
        tries[1] == 0 ? new(tries[0], "idle", Way: SceneStyle.Faint)
        : tries[1] <= Storm.Capacity ? new(tries[0], "lets all in", SceneStyle.Right)
        : new(tries[0], $"busy turning {Client.Plural} away", SceneStyle.Wrong, SceneStyle.Wrong);

    private double CountRemaining(double second) => Math.Round(
        Storm.Clients - Storm.FirstMinute.Sum(round =>
            round.Admitted * Math.Clamp((second - round.Start) / round.Seconds, 0, 1)));
}
