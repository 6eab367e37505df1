using System.Collections.Concurrent;

namespace Interview.Benchmarks.Circuits;

/// <summary>Tracks a page's first listener for each event, and for each event and label.</summary>
/// <remarks>In a quiz, the first listener is the first option.</remarks>
internal sealed class Listeners
{
    private readonly ConcurrentDictionary<(string Event, string Label), long> _first = new();

    /// <summary>The id of the listener to an event such as <c>onclick</c>, or null.</summary>
    /// <param name="label">The element's label, or empty for the first listener.</param>
    public long? Find(string name, string label = "") => _first.TryGetValue((name, label), out var id) ? id : null;

    /// <summary>Applies the changes in a render batch.</summary>
    public void Follow(RenderBatch batch)
    {
        var gone = batch.DisposedListeners();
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
