using Interview.Playback.Races;
using Interview.Playback.Widgets;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Playback.Playground.Programs;

/// <summary>The results of checking all of a program's schedules.</summary>
/// <param name="Promise">What should be true at the end, as a sentence without its period.</param>
/// <param name="Counts">The schedule counts, or null if counting didn't finish, or if the widget has the count.</param>
/// <param name="States">How many states were visited.</param>
/// <param name="Widget">The race widget, or null if the program is too large to draw.</param>
public sealed record ProgramReport(string Promise, RunTotals? Counts, int States, WidgetModel? Widget)
{
    /// <summary>Whether the widget has a different number of orders.</summary>
    public bool CountsDiffer { get; private init; }

    /// <summary>What the counts leave open, if no order fails.</summary>
    public RaceCoverage Coverage { get; private init; } = RaceCoverage.Complete;

    /// <summary>What <see cref="Counts"/> counts, in the singular.</summary>
    public string Noun { get; private init; } = "interleaving";

    /// <summary>Reads a program and tries every order. Only one that's too large to draw gets counts.</summary>
    /// <exception cref="FormatException">The text isn't a valid program; the message says where.</exception>
    public static ProgramReport Analyze(string text, string selection, CancellationToken cancel)
    {
        if (ProgramWidget.Create(text, selection) is { } widget)
        {
            return new ProgramReport(Promise: "", Counts: null, States: 0, widget);
        }

        return Analyze(text, Counting.Requests, selection, cancel) with { Noun = "order" };
    }

    /// <summary>Reads a program and counts its schedules.</summary>
    /// <param name="text">The program.</param>
    /// <param name="counting">Whether to count schedules or executions.</param>
    /// <param name="selection">The order and step that the widget shows.</param>
    /// <param name="cancel">Ends the count early, with the numbers unknown.</param>
    /// <exception cref="FormatException">The text isn't a valid program; the message says where.</exception>
    public static ProgramReport Analyze(string text, Counting counting, string selection, CancellationToken cancel)
    {
        var system = new ProgramSystem(ProgramText.Parse(text), counting) { AbortsDeadlocks = true };
        var promise = system.Program.Promise.IsEmpty
            ? "Every thread ends"
            : $"In the end {ProgramText.Format(system.Program.Promise)}";
        var (space, states) = ScheduleSpace.Count(system, TryLimits.MaxStates, cancel);
        if (space is null)
        {
            return new ProgramReport(promise, Counts: null, states, Widget: null);
        }

        if (!system.Program.Promise.IsEmpty && space.CountWhere(system.AllEnded) < space.Total)
        {
            promise += ", and every thread ends";
        }

        var race = RaceCache.GetOrExplore(text);
        return new(promise, new(space.Total, space.Wrong), states, ProgramWidget.Create(text, selection, counting))
        {
            CountsDiffer = race is not null && race.Total != space.Total,
            Coverage = race?.Coverage ?? MeasureCoverage(space, cancel),
        };
    }

    private static RaceCoverage MeasureCoverage(ScheduleSpace space, CancellationToken cancel)
    {
        if (space.System.Counting == Counting.Requests || !space.System.Program.IsTyped || !space.Wrong.IsZero)
        {
            return RaceCoverage.Measure(space);
        }

        var orders = ScheduleSpace.Count(RaceRun.CreateSystem(space.System.Program), TryLimits.MaxStates, cancel).Space;
        return orders is null ? new("We didn't check that every line runs.", []) : RaceCoverage.Measure(orders);
    }
}
