using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.EventTime;

/// <summary>The one-minute windows of the <c>event-time</c> scenario, and their charted counts.</summary>
/// <remarks>All times are in seconds from 12:00:00.</remarks>
public sealed class EventTimeModel
{
    public const int Minute = 60;

    /// <summary>When the train enters the tunnel.</summary>
    public const int Entry = 30;

    /// <summary>The plays per second from each source: the train and the street.</summary>
    internal const int Plays = 5;

    private const int PlaysPerMinute = 2 * Plays * Minute;

    private readonly int _wait;
    private readonly int _lateness;
    private readonly bool _addsResults;

    public EventTimeModel(Settings settings)
    {
        CountsByArrival = settings.Text(EventTimeScenario.CountBy) == EventTimeScenario.Arrival;
        _wait = CountsByArrival ? 0 : settings.Whole(EventTimeScenario.Wait);
        _lateness = CountsByArrival ? 0 : settings.Whole(EventTimeScenario.Lateness);
        _addsResults = settings.Text(EventTimeScenario.Sink) == EventTimeScenario.Add;
        Exit = Entry + settings.Whole(EventTimeScenario.Tunnel);
        Minutes = [.. Enumerable.Range(0, (Exit / Minute) + 2).Select(minute => MinuteFrom(minute * Minute))];
    }

    public bool CountsByArrival { get; }

    /// <summary>When the train is out of the tunnel.</summary>
    public int Exit { get; }

    /// <summary>All minutes with delayed plays, and always 12:00 and 12:01.</summary>
    public ImmutableArray<PlayedMinute> Minutes { get; }

    /// <summary>The number of plays counted in the wrong minute.</summary>
    public int Misplaced => CountDelayed(PlayFate.Misplaced);

    /// <summary>The number of plays that are never counted.</summary>
    public int Dropped => CountDelayed(PlayFate.Dropped);

    /// <summary>The number of corrected results sent, across all minutes.</summary>
    public int Corrections => CountDelayed(PlayFate.Corrections);

    /// <summary>Results sent for 12:00.</summary>
    public int Results => Minutes[0].Fate == PlayFate.Corrections ? 1 + Minutes[0].Delayed : 1;

    /// <summary>The seconds from the end of 12:00 to its first result.</summary>
    public int DelaySeconds => FirstResultAt(Minutes[0]) - Minute;

    /// <summary>The seconds from the end of 12:00 to its last result.</summary>
    public int SettledSeconds => Results > 1 ? Exit - Minute : DelaySeconds;

    public bool Holds => Misplaced == 0 && Dropped == 0 && !IsOvercounted;

    private bool IsOvercounted => _addsResults && Corrections > 0;

    /// <summary>Returns the time at which a minute's first result is sent.</summary>
    public int FirstResultAt(PlayedMinute minute) => minute.End + _wait;

    /// <summary>Returns the number of plays in a minute's first result.</summary>
    public int FirstResult(PlayedMinute minute)
    {
        if (CountsByArrival)
        {
            return Arrivals(minute);
        }

        return minute.Fate == PlayFate.InTime ? PlaysPerMinute : PlaysPerMinute - minute.Delayed;
    }

    /// <summary>Returns the chart's final count for a minute.</summary>
    public int GetFinalCount(PlayedMinute minute)
    {
        var first = FirstResult(minute);
        if (minute.Fate != PlayFate.Corrections)
        {
            return first;
        }

        if (_addsResults)
        {
            // Each correction is one higher than the last, so the results add up as an arithmetic series.
            return (first + PlaysPerMinute) * (minute.Delayed + 1) / 2;
        }

        return PlaysPerMinute;
    }

    private int CountDelayed(PlayFate fate) =>
        Minutes.Where(minute => minute.Fate == fate).Sum(minute => minute.Delayed);

    private PlayedMinute MinuteFrom(int start)
    {
        var end = start + Minute;
        var delayed = Plays * SecondsInTunnel(start);
        return new PlayedMinute(start, delayed, delayed == 0 ? PlayFate.InTime : Fate(end));
    }

    private PlayFate Fate(int end)
    {
        if (CountsByArrival)
        {
            return Exit < end ? PlayFate.InTime : PlayFate.Misplaced;
        }

        if (Exit <= end + _wait)
        {
            return PlayFate.InTime;
        }

        if (Exit <= end + _wait + _lateness)
        {
            return PlayFate.Corrections;
        }

        return PlayFate.Dropped;
    }

    /// <summary>Counts the plays that arrive during a minute, regardless of their event time.</summary>
    private int Arrivals(PlayedMinute minute)
    {
        var arrivals = PlaysPerMinute - (Plays * SecondsInTunnel(minute.Start));
        var leavesTunnel = Exit >= minute.Start && Exit < minute.End;
        if (leavesTunnel)
        {
            arrivals += Plays * (Exit - Entry);
        }

        return arrivals;
    }

    /// <summary>Returns the seconds that the train spends in the tunnel during the given minute.</summary>
    private int SecondsInTunnel(int start) => Math.Max(0, Math.Min(Exit, start + Minute) - Math.Max(Entry, start));
}
