namespace Interview.Judge.Running;

/// <summary>Enumerates all combinations of results for the <c>choose</c> calls in one step.</summary>
internal sealed class Choices
{
    private readonly List<(int Taken, int Count)> _made = [];
    private int[] _script = [];

    /// <summary>The choices made in the last step.</summary>
    public int[] Taken => _made.Count == 0 ? [] : [.. _made.Select(choice => choice.Taken)];

    public int Count => _made.Count;

    /// <summary>Sets the choices for the next step. Any further choices take the first option.</summary>
    public void Set(int[] script)
    {
        _script = script;
        _made.Clear();
    }

    public int Choose(int count)
    {
        var taken = _made.Count < _script.Length ? _script[_made.Count] % count : 0;
        _made.Add((taken, count));
        return taken;
    }

    /// <summary>Returns the next combination of choices, or null if all have been tried.</summary>
    public int[]? NextScript()
    {
        var last = _made.FindLastIndex(choice => choice.Taken + 1 < choice.Count);
        if (last < 0)
        {
            return null;
        }

        return [.. Taken[..last], _made[last].Taken + 1];
    }
}
