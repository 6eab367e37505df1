namespace Interview.Web.Hiring;

/// <summary>Remembers where a list's removed items stood, so that they can be put back in any order.</summary>
internal sealed class RemovedPlaces
{
    /// <summary>The removed items' positions, as if all of them were still in the list.</summary>
    private readonly SortedSet<int> _places = [];

    /// <summary>Notes the removal of the item at an index, and returns its place.</summary>
    public int Add(int index)
    {
        var place = _places.Aggregate(index, (found, taken) => taken <= found ? found + 1 : found);
        _places.Add(place);
        return place;
    }

    /// <summary>Forgets a place, and returns the index at which its item now belongs.</summary>
    public int Restore(int place)
    {
        _places.Remove(place);
        return place - _places.Count(taken => taken < place);
    }
}
