using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.ReconnectStorm;

/// <summary>Simulates phones reconnecting in the <c>reconnect-storm</c> scenario, second by second.</summary>
public sealed class ReconnectStormModel
{
    public const int Minute = 60;

    private const int MaxRoundSeconds = 60;

    private readonly string _reconnect;
    private readonly int _rejectionCostPercent;
    private readonly List<LoginRound> _rounds = [];

    public ReconnectStormModel(Settings settings)
    {
        _reconnect = settings.Text(ReconnectStormScenario.Reconnect);
        _rejectionCostPercent = settings.Whole(ReconnectStormScenario.Rejection);
        Clients = settings.Whole(ReconnectStormScenario.Clients);
        Capacity = settings.Whole(ReconnectStormScenario.Capacity);
        FirstRound = _reconnect == ReconnectStormScenario.EverySecond ? 1 : settings.Whole(ReconnectStormScenario.Wait);
        if (IsDrained)
        {
            Drain();
        }
        else
        {
            Reconnect();
        }

        FirstMinute = [.. _rounds];
    }

    public int Clients { get; }

    /// <summary>The service's capacity, in logins per second.</summary>
    public int Capacity { get; }

    /// <summary>How many seconds the first round takes.</summary>
    public int FirstRound { get; }

    public bool IsDrained => _reconnect == ReconnectStormScenario.Drain;

    public bool IsSpread => _reconnect == ReconnectStormScenario.Jitter;

    /// <summary>The rounds that start in the first minute and have phones left to try.</summary>
    public ImmutableArray<LoginRound> FirstMinute { get; }

    /// <summary>The most attempts in a second.</summary>
    public int Peak { get; private set; }

    /// <summary>How many of the first 60 seconds have more attempts than the service can handle.</summary>
    public int Overloaded { get; private set; }

    /// <summary>The attempts in the first 60 seconds.</summary>
    public int Attempts { get; private set; }

    /// <summary>The longest time that a phone is offline, in seconds; null if some phone is never back.</summary>
    public int? OfflineSeconds { get; private set; }

    /// <summary>How many seconds the restart has to wait.</summary>
    public int DelaySeconds { get; private set; }

    public bool KeepsUp => Peak <= Capacity;

    public bool IsBackInAMinute => OfflineSeconds <= Minute;

    /// <summary>Returns how many logins succeed, given the number of attempts in one second.</summary>
    internal int CountAdmitted(int attempts)
    {
        if (attempts <= Capacity)
        {
            return attempts;
        }

        // Work is measured in hundredths of a login. Every attempt costs as much as a rejection, and the capacity
        // that remains pays for the rest of each successful login.
        var spareCapacity = Math.Max(0, (100L * Capacity) - ((long)_rejectionCostPercent * attempts));
        return (int)(spareCapacity / (100 - _rejectionCostPercent));
    }

    /// <summary>Disconnects the phones in small batches, so that each reconnects within a second.</summary>
    private void Drain()
    {
        var batchSize = Capacity / 2;
        DelaySeconds = (Clients + batchSize - 1) / batchSize;
        Peak = Math.Min(Clients, batchSize);
        Attempts = (int)Math.Min(Clients, (long)Minute * batchSize);
        OfflineSeconds = 1;
        _rounds.Add(new LoginRound(0, DelaySeconds, Clients, Clients));
    }

    private void Reconnect()
    {
        var start = 0;
        var length = FirstRound;
        var left = Clients;
        var isStuck = false;

        // A run that's stuck still continues to the end of the first minute, whose attempts are counted.
        while (left > 0 && (!isStuck || start < Minute))
        {
            var round = RunRound(start, length, left);
            if (start < Minute)
            {
                _rounds.Add(round);
            }

            // Later rounds with the same phones and the same spread would fail the same way.
            isStuck = round.Admitted == 0 && (!IsSpread || length == MaxRoundSeconds);
            start += length;
            left = round.Left;
            length = _reconnect == ReconnectStormScenario.EverySecond ? 1 : Math.Min(MaxRoundSeconds, 2 * length);
        }

        if (left > 0)
        {
            OfflineSeconds = null;
        }
    }

    private LoginRound RunRound(int start, int length, int phones)
    {
        var seconds = IsSpread ? length : 1;
        var admitted = 0;
        for (var i = 0; i < seconds; i++)
        {
            var triedBefore = (long)i * phones / seconds;
            var triedAfter = (i + 1L) * phones / seconds;
            var attempts = (int)(triedAfter - triedBefore);
            var passed = CountAdmitted(attempts);
            admitted += passed;
            Peak = Math.Max(Peak, attempts);
            if (start + i < Minute)
            {
                Attempts += attempts;
                if (attempts > Capacity)
                {
                    Overloaded++;
                }
            }

            if (passed > 0)
            {
                OfflineSeconds = start + i + 1;
            }
        }

        return new LoginRound(start, seconds, phones, admitted);
    }
}
