using System.Collections.Immutable;

namespace Interview.Simulation.Clocks;

/// <summary>Parses the text of an event script.</summary>
/// <remarks>
/// script = process { ";" process }; process = name [ "from" stamp ] ":" event { "," event };
/// event = name [ "@" number ] [ "(" ( "send" name | "receive" ( name | stamp ) ) ")" ];
/// stamp = "(" number "," number ")". White space is allowed between tokens.
/// </remarks>
internal sealed class EventScriptReader(string text)
{
    private readonly ScriptCursor _cursor = new(text);
    private readonly ImmutableArray<ScriptProcess>.Builder _processes = ImmutableArray.CreateBuilder<ScriptProcess>();
    private readonly List<(ScriptEvent Event, int Position)> _events = [];

    public ImmutableArray<ScriptProcess> Processes => _processes.ToImmutable();

    /// <summary>The events as written, each with the index of its first character.</summary>
    public IReadOnlyList<(ScriptEvent Event, int Position)> Events => _events;

    public void Read()
    {
        do
        {
            ReadProcess();
        }
        while (_cursor.TryTake(';'));

        if (!_cursor.IsAtEnd)
        {
            throw _cursor.Expected("\",\", \";\" or the end");
        }
    }

    private void ReadProcess()
    {
        var position = _cursor.SkipBlanks();
        var name = _cursor.ReadName("the name of a process");
        if (_processes.Any(process => string.Equals(process.Name, name, StringComparison.Ordinal)))
        {
            throw ScriptCursor.Fault(position, $"there is already a process named \"{name}\".");
        }

        HybridTime start = default;
        if (_cursor.TryTakeWord("from"))
        {
            start = ReadStamp();
        }

        _cursor.Take(':', start == default ? "\":\" or \"from\"" : "\":\"");
        _processes.Add(new ScriptProcess(name, start));
        do
        {
            ReadEvent();
        }
        while (_cursor.TryTake(','));
    }

    private void ReadEvent()
    {
        var position = _cursor.SkipBlanks();
        var name = _cursor.ReadName("the name of an event");
        if (_events.Any(other => string.Equals(other.Event.Name, name, StringComparison.Ordinal)))
        {
            throw ScriptCursor.Fault(position, $"there is already an event named \"{name}\".");
        }

        long? reading = null;
        if (_cursor.TryTake('@'))
        {
            reading = _cursor.ReadNumber("a clock reading");
        }

        var scriptEvent = new ScriptEvent(name, _processes.Count - 1, reading);
        if (_cursor.TryTake('('))
        {
            scriptEvent = ReadAction(scriptEvent);
            _cursor.Take(')', "\")\"");
        }

        _events.Add((scriptEvent, position));
    }

    private ScriptEvent ReadAction(ScriptEvent scriptEvent)
    {
        if (_cursor.TryTakeWord("send"))
        {
            return scriptEvent with { Sends = _cursor.ReadName("the name of a message") };
        }

        if (!_cursor.TryTakeWord("receive"))
        {
            throw _cursor.Expected("\"send\" or \"receive\"");
        }

        if (_cursor.IsAt('('))
        {
            return scriptEvent with { FromOutside = ReadStamp() };
        }

        return scriptEvent with { Receives = _cursor.ReadName("the name of a message or a stamp such as (9,5)") };
    }

    private HybridTime ReadStamp()
    {
        _cursor.Take('(', "\"(\"");
        var wall = _cursor.ReadNumber("a wall time");
        _cursor.Take(',', "\",\"");
        var position = _cursor.SkipBlanks();
        var logical = _cursor.ReadNumber("a logical time");
        _cursor.Take(')', "\")\"");
        if (logical is < 0 or > int.MaxValue)
        {
            throw ScriptCursor.Fault(position, $"the logical time must be from 0 to {int.MaxValue}.");
        }

        return new HybridTime(wall, (int)logical);
    }
}
