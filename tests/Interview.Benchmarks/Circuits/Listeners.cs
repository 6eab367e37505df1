using System.Collections.Concurrent;

namespace Interview.Benchmarks.Circuits;

/// <summary>Who listens on a live page: of each event the first listener, and the first with each label.</summary>
/// <remarks>The first of all is, for a quiz, its first option.</remarks>
internal sealed class Listeners
{
    private readonly ConcurrentDictionary<(string Event, string Label), long> _first = new();

    /// <summary>The id of the listener to an event such as <c>onclick</c>, or null.</summary>
    /// <param name="name">The event.</param>
    /// <param name="label">The label of the element; empty for the first that listens.</param>
    public long? Find(string name, string label = "") => _first.TryGetValue((name, label), out var id) ? id : null;

    /// <summary>Takes the changes of a batch.</summary>
    public void Follow(RenderBatch batch)
    {
        var gone = batch.GoneListeners();
        foreach (var (place, _) in _first.Where(listener => gone.Contains(listener.Value)))
        {
            _first.TryRemove(place, out _);
        }

        var added = batch.NewListeners();
        foreach (var (name, id, label) in added.DistinctBy(item => (item.Name, item.Label)))
        {
            _first[(name, label)] = id;
        }

        foreach (var (name, id, _) in added.DistinctBy(item => item.Name))
        {
            _first[(name, "")] = id;
        }
    }
}
