using System.Diagnostics.Metrics;

namespace Interview.Web.Site.Operating;

/// <summary>Collects request durations and circuit counts from ASP.NET Core's meters.</summary>
internal sealed class ProcessMeter : IHostedService, IDisposable
{
    private const string RequestDuration = "http.server.request.duration";
    private const string ActiveCircuits = "aspnetcore.components.circuit.active";

    /// <summary>These stay open as long as a page does, so their duration says nothing about the server.</summary>
    private static readonly string[] LongLivedRoutes = ["/_blazor", "/mock/sessions/{id:guid}/changes"];

    private readonly MeterListener _listener = new();
    private readonly TimeProvider _time;
    private readonly long _startedAt;
    private long _circuits;

    public ProcessMeter(IMeterFactory meters, RecentRequests requests, TimeProvider time)
    {
        _time = time;
        _startedAt = time.GetTimestamp();
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            // Another app in the same process has meters with the same names.
            var belongsToThisApp = ReferenceEquals(instrument.Meter.Scope, meters);
            if (belongsToThisApp && instrument.Name is (RequestDuration or ActiveCircuits))
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };

        // The measurement's type tells the two instruments apart: circuits are a long, and durations are a double.
        _listener.SetMeasurementEventCallback<long>((_, change, _, _) => Interlocked.Add(ref _circuits, change));
        _listener.SetMeasurementEventCallback<double>((_, seconds, tags, _) =>
        {
            if (!IsLongLived(tags))
            {
                requests.Add(seconds);
            }
        });
    }

    /// <summary>The number of active Blazor circuits.</summary>
    public long Circuits => Interlocked.Read(ref _circuits);

    /// <summary>How long this process has been running.</summary>
    public TimeSpan Uptime => _time.GetElapsedTime(_startedAt);

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        _listener.Start();
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public void Dispose() => _listener.Dispose();

    private static bool IsLongLived(ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        foreach (var (name, value) in tags)
        {
            if (name == "http.route" && value is string route)
            {
                return Array.Exists(
                    LongLivedRoutes, prefix => route.StartsWith(prefix, StringComparison.OrdinalIgnoreCase));
            }
        }

        return false;
    }
}
