using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.UniqueIds;

/// <summary>Builds the trace of ID generation around the moment when the clock is set back.</summary>
/// <param name="model">The settings of the run.</param>
internal sealed class ClockTrace(UniqueIdsModel model)
{
    private const int Database = 0;
    private const int Server = 1;

    private readonly int _shownMs = Math.Max(1, model.SetBackMs);
    private readonly TraceBuilder _trace = new([new Lane("database", "database"), new Lane("server", "server")]);

    public TraceBuilder Run()
    {
        var start = UniqueIdsModel.ChangeMs - _shownMs;
        Create(start, start, isRepeat: false);
        SetTime(UniqueIdsModel.ChangeMs);
        if (model.SetBackMs == 0)
        {
            Create(UniqueIdsModel.ChangeMs, UniqueIdsModel.ChangeMs, isRepeat: false);
            return _trace;
        }

        _trace.Add(
            Server, TraceEventKind.Local,
            $"The clock is set back by {ProseNumber.Count(model.SetBackMs, "millisecond")}.", Clock(start));
        _trace.Name("sets its clock back");
        if (model.Scheme == UniqueIdsScenario.Clock)
        {
            Create(UniqueIdsModel.ChangeMs, start, isRepeat: true);
        }
        else
        {
            Wait();
        }

        return _trace;
    }

    private static StateChange Clock(int clockMs) => new("clock", $"{UniqueIdsModel.Text(clockMs)} ms");

    private void SetTime(int milliseconds) => _trace.AtMicroseconds = milliseconds * 1000L;

    /// <summary>Adds the orders created in the displayed interval: the first alone, then the rest as a group.</summary>
    /// <param name="atMs">The real start time.</param>
    /// <param name="clockMs">The clock's reading at the start.</param>
    /// <param name="isRepeat">Whether the clock is repeating earlier readings.</param>
    private void Create(int atMs, int clockMs, bool isRepeat)
    {
        SetTime(atMs);
        var count = _shownMs * model.Rate;
        var last = clockMs + _shownMs - 1;
        var sent = _trace.Add(
            Server, TraceEventKind.Send, $"The server saves an order with the ID {clockMs}-1-0.", Clock(clockMs));
        _trace.Receive(
            Database, sent, isRepeat ? "Another order already has this ID." : "The database stores it.",
            DuplicateCount(isRepeat ? 1 : 0));
        if (count > 1)
        {
            SetTime(atMs + _shownMs - 1);
            var others = _trace.Add(
                Server, TraceEventKind.Send,
                $"More orders follow, up to {last}-1-{model.Rate - 1}. In total, that's {UniqueIdsModel.Text(count)}.",
                Clock(last));
            _trace.Receive(
                Database, others, isRepeat ? "Other orders already have these IDs." : "The database stores them.",
                DuplicateCount(isRepeat ? count : 0));
        }
    }

    private void Wait()
    {
        _trace.Add(
            Server, TraceEventKind.Local,
            $"The server has already used {UniqueIdsModel.ChangeMs - 1} ms, so it waits until its clock passes that.");
        SetTime(UniqueIdsModel.ChangeMs + model.SetBackMs);
        var sent = _trace.Add(
            Server, TraceEventKind.Send, $"The server saves an order with the ID {UniqueIdsModel.ChangeMs}-1-0.",
            Clock(UniqueIdsModel.ChangeMs));
        _trace.Receive(Database, sent, "The database stores it.", DuplicateCount(0));
    }

    private static StateChange DuplicateCount(int count) => new("created twice", UniqueIdsModel.Text(count));
}
