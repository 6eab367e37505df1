using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.GeoSearch;

/// <summary>Builds the trace of a search in which the nearest driver is just across a cell border.</summary>
internal sealed class GeoSearchTrace
{
    private const int Rider = 0;

    private readonly GeoSearchModel _model;
    private readonly TraceBuilder _trace;

    private FreeDriver? _found;

    private GeoSearchTrace(GeoSearchModel model)
    {
        _model = model;
        _trace = new TraceBuilder(
        [
            new Lane("Rider", "client"), new Lane("Own cell", "index"),
            .. Enumerable.Range(1, model.Drivers[^1].Ring).Select(ring => new Lane($"Ring {ring}", "index")),
        ]);
    }

    public static Trace Build(GeoSearchModel model)
    {
        var run = new GeoSearchTrace(model);
        var ring = 0;
        run.Read(ring);
        while (!model.IsOverAfter(ring, run._found))
        {
            ring++;
            run.Read(ring);
        }

        run.Decide();
        return run._trace.Build();
    }

    private void Read(int ring)
    {
        var asked = _trace.Add(
            Rider, TraceEventKind.Send,
            ring == 0 ? "The search reads the rider's own cell." : $"The search reads the next {8 * ring} cells.");
        var driver = _model.Drivers.FirstOrDefault(driver => driver.Ring == ring);
        var lane = ring + 1;
        int answered;
        if (driver is null)
        {
            _trace.Receive(lane, asked, "No free driver is there.");
            answered = _trace.Add(lane, TraceEventKind.Send, "The index returns nothing.");
        }
        else
        {
            _trace.Receive(lane, asked, $"Driver {driver.Name} is there.");
            answered = _trace.Add(
                lane, TraceEventKind.Send, $"The index returns {driver.Name}, {FormatDistance(driver)}.");

            // Of the two drivers, the one in the outer ring is nearer.
            _found = driver;
        }

        var nearest = _found is null ? "none" : $"{_found.Name}, {FormatDistance(_found)}";
        _trace.Receive(
            Rider, answered, $"The nearest driver so far: {nearest}.", new StateChange("nearest", nearest));
    }

    private void Decide()
    {
        _trace.Add(
            Rider, TraceEventKind.Local,
            _found is null ? "No driver gets the ride." : $"Driver {_found.Name} gets the ride.");
        _trace.Name("stops searching");
        if (!_model.Holds)
        {
            var missed = _model.Drivers[^1];
            _trace.Add(
                missed.Ring + 1, TraceEventKind.Violation,
                $"Driver {missed.Name} is only {FormatDistance(missed)}. {GeoSearchFacts.Explain(_model)}");
        }
    }

    private string FormatDistance(FreeDriver driver) =>
        $"{ProseNumber.Of(driver.Tenths * _model.CellMeters / 10)} m away";
}
