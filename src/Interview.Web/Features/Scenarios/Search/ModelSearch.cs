using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;

namespace Interview.Web.Features.Scenarios.Search;

/// <summary>The searches that one page asks for, one after the other: what goes on and what came out.</summary>
/// <param name="queue">Where they wait for their turn.</param>
/// <param name="changed">Called, from any thread, when there is something new to show.</param>
public sealed class ModelSearch(SearchQueue queue, Action changed) : IDisposable
{
    private static readonly SearchAnswer NotBegun = new("warning", "Unknown", "Cancelled before it began.");

    private CancellationTokenSource? _running;
    private volatile string? _status;

    /// <summary>How far each search may go.</summary>
    public SearchBounds Bounds { get; set; } = new();

    /// <summary>Whether a search waits or runs.</summary>
    public bool IsRunning => _running is not null;

    /// <summary>What goes on, as a sentence; null if nothing does.</summary>
    public string? Status => _status;

    /// <summary>What the last search or count gave; null before it ends.</summary>
    public SearchAnswer? Answer { get; private set; }

    /// <summary>Searches for the shortest run that breaks a property, or shows it if it is to be reachable.</summary>
    /// <param name="model">The model.</param>
    /// <param name="property">One of its properties.</param>
    /// <param name="begin">The choices with which every run begins; none for all runs.</param>
    public Task Search(IModel model, ModelProperty property, ImmutableArray<ushort> begin) =>
        Run((attempt, cancel) => SearchText.AnswerOf(
            property.Kind,
            model.SearchFrom(begin, property.Name, attempt.Bounds.Options(attempt.Tell), cancel),
            begin.Length,
            attempt.Bounds,
            attempt.IsCancelled));

    /// <summary>Counts all runs, and those that break a property.</summary>
    public Task Count(IModel model, ModelProperty property) => Run((attempt, cancel) => SearchText.AnswerOf(
        model.Count(property.Name, attempt.Bounds.States, cancel), attempt.IsCancelled));

    /// <summary>Ends the search that runs or waits.</summary>
    public void Cancel() => _running?.Cancel();

    /// <summary>Ends what runs and forgets what came out: the page shows other settings now.</summary>
    public void Clear()
    {
        Cancel();
        _running = null;
        _status = null;
        Answer = null;
    }

    public void Dispose() => Clear();

    private async Task Run(Func<Attempt, CancellationToken, SearchAnswer> search)
    {
        Clear();
        using var running = new CancellationTokenSource();
        var attempt = new Attempt(Bounds, running, status => Tell(running, status));
        (_running, _status) = (running, "Waiting for a turn: other searches are under way.");
        var answer = NotBegun;
        try
        {
            answer = await queue.Run(
                cancel =>
                {
                    Tell(running, "Searching.");
                    return search(attempt, cancel);
                },
                SearchBounds.Time,
                running.Token);
        }
        catch (OperationCanceledException)
        {
            // It was given up while it waited for its turn.
        }

        if (_running == running)
        {
            (_running, _status, Answer) = (null, null, answer);
        }
    }

    private void Tell(CancellationTokenSource running, string status)
    {
        if (_running == running)
        {
            _status = status;
            changed();
        }
    }

    /// <summary>One search: its bounds, who may cancel it, and whom it tells how far it is.</summary>
    private sealed record Attempt(SearchBounds Bounds, CancellationTokenSource ByHand, Action<string> Say)
    {
        public bool IsCancelled => ByHand.IsCancellationRequested;

        public void Tell(SearchProgress progress) => Say(
            $"Searching: {SearchText.Count(progress.States)} so far, runs of {progress.Depth - 1} steps.");
    }
}
