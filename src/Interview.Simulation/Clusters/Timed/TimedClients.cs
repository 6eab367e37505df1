using System.Collections.Immutable;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>Records the operations of clients with their times.</summary>
internal sealed class TimedClients
{
    private const int None = -1;

    private readonly List<RecordedOperation> _operations = [];

    /// <summary>For each client, the index of its pending operation, or <see cref="None"/>.</summary>
    private readonly int[] _open;

    public TimedClients(int processes)
    {
        _open = new int[processes];
        Array.Fill(_open, None);
    }

    private TimedClients(TimedClients other)
    {
        _open = [.. other._open];
        _operations.AddRange(other._operations);
    }

    public ImmutableArray<RecordedOperation> All => [.. _operations];

    public TimedClients Copy() => new(this);

    public void Record(int client, ReadOnlySpan<ClientEvent> events, long now)
    {
        foreach (var clientEvent in events)
        {
            if (clientEvent.IsReturn)
            {
                var index = _open[client];
                if (index == None)
                {
                    throw new InvalidOperationException(ClientHistory.NothingBegun(client));
                }

                _operations[index] = _operations[index] with { Result = clientEvent.Value, Return = now };
                _open[client] = None;
            }
            else
            {
                _open[client] = _operations.Count;
                _operations.Add(new RecordedOperation(client, clientEvent.Value, now, Result: null, Return: null));
            }
        }
    }
}
