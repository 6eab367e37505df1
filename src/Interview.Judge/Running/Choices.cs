namespace Interview.Judge.Running;

/// <summary>Which value each <c>choose</c> of one step takes. It counts through all combinations like an odometer.
/// </summary>
internal sealed class Choices
{
    private readonly List<(int Taken, int Count)> _made = [];
    private int[] _script = [];

    /// <summary>What was taken in the last step.</summary>
    public int[] Taken => _made.Count == 0 ? [] : [.. _made.Select(choice => choice.Taken)];

    public int Count => _made.Count;

    /// <summary>Prepares a step: it takes these values, and after them always the first.</summary>
    public void Set(int[] script)
    {
        _script = script;
        _made.Clear();
    }

    public int Choose(int count)
    {
        _made.Add((_made.Count < _script.Length ? _script[_made.Count] % count : 0, count));
        return _made[^1].Taken;
    }

    /// <summary>The script that follows that of the last step, or null if all have been tried.</summary>
    public int[]? Following()
    {
        var last = _made.Count == 0 ? -1 : _made.FindLastIndex(choice => choice.Taken + 1 < choice.Count);
        return last < 0 ? null : [.. Taken[..last], _made[last].Taken + 1];
    }
}
