namespace Interview.Data.Live;

/// <summary>
/// Notifies subscribers when others change an entity. It carries only IDs: authorized subscribers read the change from
/// the database.
/// </summary>
internal sealed class ChangeNotifier
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, HashSet<ChangeSubscription>> _watches = [];

    /// <summary>Determines whether an entity has subscribers on this server.</summary>
    public bool HasSubscribers(Guid id)
    {
        lock (_lock)
        {
            return _watches.ContainsKey(id);
        }
    }

    /// <summary>Subscribes to an entity's changes until the subscription is disposed.</summary>
    public ChangeSubscription Subscribe(Guid id)
    {
        var watch = new ChangeSubscription(ended => Unsubscribe(id, ended));
        lock (_lock)
        {
            _watches.TryAdd(id, []);
            _watches[id].Add(watch);
        }

        return watch;
    }

    /// <summary>Notifies an entity's subscribers on this server.</summary>
    public void Publish(Guid id)
    {
        lock (_lock)
        {
            Notify(_watches.GetValueOrDefault(id) ?? []);
        }
    }

    /// <summary>Notifies all subscribers, because changes may have been missed.</summary>
    public void PublishToAll()
    {
        lock (_lock)
        {
            Notify(_watches.Values.SelectMany(watches => watches));
        }
    }

    private static void Notify(IEnumerable<ChangeSubscription> watches)
    {
        foreach (var watch in watches)
        {
            watch.Notify();
        }
    }

    private void Unsubscribe(Guid id, ChangeSubscription watch)
    {
        lock (_lock)
        {
            if (_watches.TryGetValue(id, out var watches) && watches.Remove(watch) && watches.Count == 0)
            {
                _watches.Remove(id);
            }
        }
    }
}
