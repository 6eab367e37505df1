namespace Interview.Questions.Kinds;

/// <summary>Where a question's parts are in its corrected version. Rows are numbered after the other parts.</summary>
/// <param name="Asked">The question as it was asked.</param>
/// <param name="Indexes">The new position of each surviving part, by its old position.</param>
/// <param name="Count">The number of parts in the corrected version.</param>
public sealed record PartMap(Question Asked, IReadOnlyDictionary<int, int> Indexes, int Count)
{
    /// <summary>Determines whether the candidate saw the part that's now at a position.</summary>
    internal bool WasAsked(int index) => Indexes.Values.Contains(index);

    /// <summary>Maps comma-separated positions. A removed part maps to a value that no question accepts.</summary>
    internal string MapPositions(string response) => Positions.Map(
        response,
        oldIndex => Indexes.TryGetValue(oldIndex, out var newIndex) ? Positions.Format(newIndex) : Positions.Invalid);

    /// <summary>
    /// Puts the entries for steps, gaps, or rows in their new order. Null if one was added or removed.
    /// </summary>
    /// <param name="firstBefore">The position of the first entry's part in the question that was asked.</param>
    /// <param name="firstAfter">The position of the first entry's part in the corrected version.</param>
    internal string? Reorder(string response, char separator, int firstBefore = 0, int firstAfter = 0)
    {
        var entries = response.Split(separator);
        var moved = Indexes.Where(pair => pair.Key >= firstBefore).OrderBy(pair => pair.Value).ToList();
        if (moved.Count != entries.Length || moved.Count != Count - firstAfter)
        {
            return null;
        }

        return string.Join(separator, moved.Select(pair => entries[pair.Key - firstBefore]));
    }
}
