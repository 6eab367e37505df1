using System.Collections.Immutable;

namespace Interview.Simulation.Clusters;

/// <summary>Puts a history's calls and returns in a total order.</summary>
/// <remarks>
/// A return precedes a call if and only if the call has seen it. Any event with no unplaced predecessor can come next.
/// </remarks>
internal sealed class ClientTimeline(ClientHistory history)
{
    private readonly ImmutableArray<RecordedOperation>.Builder _placed =
        ImmutableArray.CreateBuilder<RecordedOperation>();
    private readonly int[] _called = new int[history.Clients.Count];
    private readonly int[] _open = [.. Enumerable.Repeat(-1, history.Clients.Count)];
    private long _place;

    public ImmutableArray<RecordedOperation> Operations()
    {
        while (PlaceOne())
        {
        }

        return _placed.ToImmutable();
    }

    private bool PlaceOne()
    {
        for (var client = 0; client < _called.Length; client++)
        {
            if (_open[client] >= 0 && CanReturn(client))
            {
                var index = _open[client];
                _placed[index] = _placed[index] with { Return = _place++ };
                _open[client] = -1;
                return true;
            }

            if (_open[client] < 0 && _called[client] < history.Clients[client].Count && CanCall(client))
            {
                var operation = history.Clients[client][_called[client]++];
                _open[client] = operation.Result is null ? -1 : _placed.Count;
                _placed.Add(new(client, operation.Operation, _place++, operation.Result, Return: null));
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether every operation that the client's next call has seen has returned.</summary>
    private bool CanCall(int client)
    {
        var seen = history.Clients[client][_called[client]].Seen;
        for (var other = 0; other < _called.Length; other++)
        {
            if (seen[other] >= Returned(other))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether every call that didn't see this return has been placed.</summary>
    private bool CanReturn(int client)
    {
        var index = _called[client] - 1;
        for (var other = 0; other < _called.Length; other++)
        {
            if (other != client
                && _called[other] < history.Clients[other].Count
                && history.Clients[other][_called[other]].Seen[client] < index)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns the number of a client's operations that have ended.</summary>
    private int Returned(int client) => _called[client] - (_open[client] >= 0 ? 1 : 0);
}
