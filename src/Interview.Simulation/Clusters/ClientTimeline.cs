using System.Collections.Immutable;

namespace Interview.Simulation.Clusters;

/// <summary>Puts a history's calls and returns in a total order.</summary>
/// <remarks>
/// A return precedes a call if and only if the call has seen it. Any event with no unplaced predecessor can come next.
/// </remarks>
internal sealed class ClientTimeline(ClientHistory history)
{
    private const int None = -1;

    private readonly ImmutableArray<RecordedOperation>.Builder _placed =
        ImmutableArray.CreateBuilder<RecordedOperation>();

    /// <summary>For each client, the number of its calls that are placed.</summary>
    private readonly int[] _callCounts = new int[history.Clients.Count];

    /// <summary>For each client, the index of the placed call whose return isn't placed yet, if any.</summary>
    private readonly int[] _open = [.. Enumerable.Repeat(None, history.Clients.Count)];
    private long _nextPosition;

    public ImmutableArray<RecordedOperation> Operations()
    {
        while (TryPlaceNext())
        {
            // Each pass places one call or return.
        }

        return _placed.ToImmutable();
    }

    private bool TryPlaceNext()
    {
        for (var client = 0; client < _callCounts.Length; client++)
        {
            if (HasOpenCall(client) && CanReturn(client))
            {
                PlaceReturn(client);
                return true;
            }

            if (!HasOpenCall(client) && HasNextCall(client) && CanCall(client))
            {
                PlaceCall(client);
                return true;
            }
        }

        return false;
    }

    private void PlaceCall(int client)
    {
        var operation = NextCall(client);
        _callCounts[client]++;
        _open[client] = operation.Result is null ? None : _placed.Count;
        _placed.Add(new(client, operation.Operation, _nextPosition, operation.Result, Return: null));
        _nextPosition++;
    }

    private void PlaceReturn(int client)
    {
        var index = _open[client];
        _placed[index] = _placed[index] with { Return = _nextPosition };
        _nextPosition++;
        _open[client] = None;
    }

    private bool HasOpenCall(int client) => _open[client] != None;

    private bool HasNextCall(int client) => _callCounts[client] < history.Clients[client].Count;

    private ClientOperation NextCall(int client) => history.Clients[client][_callCounts[client]];

    /// <summary>Whether every operation that the client's next call has seen has returned.</summary>
    private bool CanCall(int client)
    {
        var seen = NextCall(client).Seen;
        for (var other = 0; other < _callCounts.Length; other++)
        {
            if (seen[other] >= CountEnded(other))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether every call that didn't see this return has been placed.</summary>
    private bool CanReturn(int client)
    {
        var index = _callCounts[client] - 1;
        for (var other = 0; other < _callCounts.Length; other++)
        {
            if (other != client && HasNextCall(other) && NextCall(other).Seen[client] < index)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns the number of a client's operations that have ended.</summary>
    private int CountEnded(int client) => HasOpenCall(client) ? _callCounts[client] - 1 : _callCounts[client];
}
