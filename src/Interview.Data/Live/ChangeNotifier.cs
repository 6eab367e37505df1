namespace Interview.Data.Live;

/// <summary>
/// Notifies subscribers when others change an entity. It carries only IDs: authorized subscribers read the change from
/// the database.
/// </summary>
public sealed class ChangeNotifier
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, HashSet<ChangeSubscription>> _subscriptions = [];

    private long _publishedCount;

    /// <summary>How many changes this server has heard of since it started.</summary>
    public long PublishedCount => Volatile.Read(ref _publishedCount);

    /// <summary>Determines whether an entity has subscribers on this server.</summary>
    internal bool HasSubscribers(Guid id)
    {
        lock (_lock)
        {
            return _subscriptions.ContainsKey(id);
        }
    }

    /// <summary>Subscribes to an entity's changes until the subscription is disposed.</summary>
    internal ChangeSubscription Subscribe(Guid id)
    {
        var subscription = new ChangeSubscription(ended => Unsubscribe(id, ended));
        lock (_lock)
        {
            _subscriptions.TryAdd(id, []);
            _subscriptions[id].Add(subscription);
        }

        return subscription;
    }

    /// <summary>Notifies an entity's subscribers on this server.</summary>
    internal void Publish(Guid id)
    {
        Interlocked.Increment(ref _publishedCount);
        lock (_lock)
        {
            Notify(_subscriptions.GetValueOrDefault(id) ?? []);
        }
    }

    /// <summary>Notifies all subscribers, because changes may have been missed.</summary>
    internal void PublishToAll()
    {
        Interlocked.Increment(ref _publishedCount);
        lock (_lock)
        {
            Notify(_subscriptions.Values.SelectMany(subscriptions => subscriptions));
        }
    }

    private static void Notify(IEnumerable<ChangeSubscription> subscriptions)
    {
        foreach (var subscription in subscriptions)
        {
            subscription.Notify();
        }
    }

    private void Unsubscribe(Guid id, ChangeSubscription subscription)
    {
        lock (_lock)
        {
            if (!_subscriptions.TryGetValue(id, out var subscriptions))
            {
                return;
            }

            subscriptions.Remove(subscription);
            if (subscriptions.Count == 0)
            {
                _subscriptions.Remove(id);
            }
        }
    }
}
