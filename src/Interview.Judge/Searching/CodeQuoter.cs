using System.Text;
using Interview.Judge.Reading;
using Interview.Judge.Running;

namespace Interview.Judge.Searching;

/// <summary>Quotes the judged code with the actual keys: <c>logs['ann']</c> for <c>logs[user]</c>.</summary>
internal sealed class CodeQuoter(string code)
{
    private const int MaxKeyLength = 24;

    private readonly Dictionary<(int Thread, int Start, int End), string> _keys = [];

    /// <summary>Remembers the value of a subscript's key until the thread evaluates it again.</summary>
    public void RecordKey(int thread, Subscript subscript, string? value)
    {
        var extent = subscript.Key.At;
        _keys.Remove((thread, extent.Start, extent.End));
        var isInSource = extent.Start > subscript.At.Start && extent.End > extent.Start;
        if (isInSource && value is { Length: <= MaxKeyLength } && subscript.Key is not (Literal or Display))
        {
            _keys.Add((thread, extent.Start, extent.End), value);
        }
    }

    public string Quote(int thread, Position position) =>
        Quote(thread, position.Syntax is With with ? with.Manager : position.Syntax);

    public string QuoteReceiver(int thread, Position position) => Quote(thread, GetReceiver(position));

    /// <summary>Gets the object whose method a line calls, or that its <c>with</c> enters.</summary>
    public static Node GetReceiver(Position position) => position.Syntax switch
    {
        With with => with.Target as Name ?? with.Manager,
        Call(MemberAccess(var receiver, _), _, _) => receiver,
        var other => other,
    };

    private string Quote(int thread, Node node)
    {
        var text = new StringBuilder();
        var next = node.At.Start;
        foreach (var key in _keys.Keys.Where(key => key.Thread == thread).OrderBy(key => key.Start))
        {
            if (key.Start > next && key.End < node.At.End)
            {
                text.Append(code, next, key.Start - next).Append(_keys[key]);
                next = key.End;
            }
        }

        return Sources.Quote(text.Append(code, next, Math.Max(0, node.At.End - next)).ToString());
    }
}
