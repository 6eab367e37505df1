using System.Text;

namespace Interview.Judge.Searching;

/// <summary>What a run does, without the code's own names. Runs with the same outline fail in the same way.</summary>
internal sealed class RunOutline
{
    private readonly StringBuilder _turns = new();
    private readonly StringBuilder _changes = new();
    private readonly SortedDictionary<int, string> _methods = [];
    private int _thread = -1;
    private bool _isInterleaved;

    /// <summary>Records that a thread acts, and any wait, exception, or call of a service.</summary>
    public void AddTurn(int thread, string action)
    {
        if (thread != _thread)
        {
            // A switch to or from the main thread, whose number is 0, doesn't count as interleaving.
            _isInterleaved |= thread > 0 && _thread > 0;
            _turns.Append('|').Append(thread);
            _thread = thread;
        }

        if (action.Length > 0)
        {
            _turns.Append(' ').Append(action);
        }
    }

    /// <summary>Records a change to the code's data. If threads don't interleave, only these tell bugs apart.</summary>
    public void AddChange(string change) => _changes.Append(' ').Append(change);

    /// <summary>Records the method that the check last called on a thread. The task fixes these names.</summary>
    public void SetMethod(int thread, string name) => _methods[thread] = name;

    public override string ToString()
    {
        var turns = $"{_turns} in {string.Join(' ', _methods)}";
        return _isInterleaved ? turns : $"{turns} /{_changes}";
    }
}
