using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;
using Interview.Simulation.Histories.Sessions;

namespace Interview.Playback.Playground.Histories;

/// <summary>Parses a history and checks it against the consistency models.</summary>
public static class HistoryAnalyzer
{
    /// <summary>The verdicts for a history's text.</summary>
    /// <param name="text">A history in any form that the library reads.</param>
    /// <param name="initial">The value of every register before its first write; null for the usual one.</param>
    /// <param name="cancel">Stops the analysis. Undecided verdicts are reported as unknown.</param>
    /// <exception cref="FormatException">The text is malformed or too long.</exception>
    public static HistoryReport Analyze(string text, string? initial, CancellationToken cancel)
    {
        var file = HistoryFile.Read(text, initial);
        var history = file.Operations;
        if (history.IsEmpty)
        {
            throw new FormatException("Line 1, column 1: expected an operation, found nothing.");
        }

        if (history.Length > TryLimits.MaxOperations)
        {
            throw new FormatException(
                $"The history has {TryPageText.FormatNumber(history.Length)} operations. "
                + $"We check up to {TryPageText.FormatNumber(TryLimits.MaxOperations)}.");
        }

        return file.Kind switch
        {
            ObjectKind.Counter => BuildReport(new CounterModel(), file, "0", cancel),
            ObjectKind.List => BuildReport(new ListModel(), file, "[]", cancel),
            ObjectKind.Queue => BuildReport(new QueueModel(), file, QueueModel.Nothing, cancel),
            ObjectKind.Text => BuildReport(new TextModel(), file, string.Empty, cancel),
            _ => BuildReport(new RegisterModel(file.Initial), file, file.Initial, cancel),
        };
    }

    private static HistoryReport BuildReport<TState>(
        ISequentialModel<TState, Request, string> model,
        HistoryFile file,
        string initial,
        CancellationToken cancel)
        where TState : IEquatable<TState>
    {
        var checker = new HistoryChecker<TState>(model, file, cancel);
        var linearizable = checker.CheckLinearizable();
        return new HistoryReport(
            file,
            linearizable,
            checker.CheckObjects(linearizable),
            checker.CheckSequential(linearizable),
            file.Operations.Length <= TryLimits.MaxSessionOperations
                ? SessionOrders.Judge(file.Operations, initial)
                : new SessionOrderReport($"That check is limited to {TryLimits.MaxSessionOperations} operations.", []));
    }
}
