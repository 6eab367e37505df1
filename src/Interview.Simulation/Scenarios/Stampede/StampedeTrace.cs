using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Stampede;

/// <summary>Builds the trace of one key's expiry, showing which requests recompute its value.</summary>
internal sealed class StampedeTrace
{
    private const int Clients = 0;
    private const int Cache = 1;
    private const int Store = 2;
    private const int MaxShown = 5;
    private const long MicrosecondsPerMillisecond = 1000;

    private readonly StampedeModel _model;
    private readonly TraceBuilder _trace = new(
        [new Lane("clients", "client"), new Lane("cache", "cache"), new Lane("store", "database")]);

    private StampedeTrace(StampedeModel model)
    {
        _model = model;
    }

    public static Trace Build(StampedeModel model, ulong seed)
    {
        var run = new StampedeTrace(model);
        if (model.Policy == StampedeScenario.XFetch)
        {
            run.RefreshEarly(new Xoshiro256(seed));
        }
        else
        {
            run.Expire();
        }

        if (!model.Survives)
        {
            run._trace.Add(
                Store, TraceEventKind.Violation,
                $"With all keys, the store computes {model.FormatCount(model.StoreLoad)} values at "
                + "the peak; it can "
                + $"compute {ProseNumber.Of(model.Store)}.");
        }

        return run._trace.Build();
    }

    private void Expire()
    {
        var computing = _model.Policy == StampedeScenario.None ? _model.Misses.Value : 1;
        _trace.Add(Cache, TraceEventKind.Timer, "The cached value expires.", new StateChange("value", "expired"));
        for (var i = 0L; i < Math.Min(MaxShown, computing); i++)
        {
            _trace.AtMicroseconds = i * 1_000_000 / _model.Rate;
            Compute($"Request {i + 1}", "finds no value");
        }

        AddOtherRequests(computing);
        _trace.AtMicroseconds = _model.RecomputeMs * MicrosecondsPerMillisecond;
        if (!_model.IsComputedOnce)
        {
            _trace.Add(
                Cache, TraceEventKind.Violation,
                $"The value has been computed {ProseNumber.Of(computing)} times for one expiry.");
        }

        Fill();
    }

    private void AddOtherRequests(long computing)
    {
        var hidden = computing - MaxShown;
        var others = _model.Misses.Value - computing;
        if (hidden > 0)
        {
            _trace.Add(
                Clients, TraceEventKind.Local,
                $"There is no value for {ProseNumber.Count(hidden, "more request")} either: each computes it too.");
        }

        if (others > 0)
        {
            var how = _model.Policy == StampedeScenario.StaleWhileRefresh
                ? "can use the stale value"
                : "must wait for it";
            _trace.Add(
                Clients, TraceEventKind.Local,
                $"Meanwhile, {ProseNumber.Count(others, "more request")} {how}.");
        }
    }

    /// <summary>Adds the early refreshes from one sampled lifetime of the value.</summary>
    private void RefreshEarly(Xoshiro256 random)
    {
        var refreshes = _model.DrawRefreshes(random);
        var first = refreshes[0];
        foreach (var secondsLeft in refreshes.Take(MaxShown))
        {
            _trace.AtMicroseconds = (long)Math.Round((first - secondsLeft) * 1_000_000);
            var why = secondsLeft > 0
                ? $"refreshes {ProseNumber.Rounded(secondsLeft)} s before the expiry"
                : "finds the value expired";
            Compute("A request", why);
        }

        var hidden = refreshes.Length - MaxShown;
        if (hidden > 0)
        {
            _trace.Add(
                Clients, TraceEventKind.Local,
                $"The store computes it for {ProseNumber.Count(hidden, "more request")} meanwhile.");
        }

        _trace.AtMicroseconds = _model.RecomputeMs * MicrosecondsPerMillisecond;
        if (!_model.IsComputedOnce)
        {
            _trace.Add(
                Cache, TraceEventKind.Violation,
                refreshes.Length > 1
                    ? $"The value has been computed {ProseNumber.Of(refreshes.Length)} times for one expiry."
                    : "This time the value is computed once, but on average more often.");
        }

        Fill();
    }

    private void Compute(string who, string why)
    {
        var asked = _trace.Add(Clients, TraceEventKind.Send, $"{who} {why} and asks the store.");
        _trace.Receive(
            Store, asked, $"The store begins to compute the value: {ProseNumber.Of(_model.RecomputeMs)} ms.");
    }

    private void Fill()
    {
        var answered = _trace.Add(Store, TraceEventKind.Send, "The store answers the first request with the value.");
        _trace.Receive(Cache, answered, "The cache holds the value again.", new StateChange("value", "fresh"));
    }
}
