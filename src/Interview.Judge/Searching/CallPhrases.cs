using Interview.Judge.Reading;
using Interview.Judge.Running;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>Describes a call that has returned to the running thread's judged code.</summary>
internal sealed class CallPhrases(Machine machine, CodeQuoter quoter, ValueFormatter values, StepCollector transcript)
{
    public string Describe(Position at, Value result, bool wasInterrupted = false)
    {
        var call = quoter.Quote(transcript.CurrentThread, at);
        var verb = wasInterrupted ? "finishes" : "calls";
        return HasResult(at, result) ? $"gets {values.Quote(result)} from {call}" : $"{verb} {call}";
    }

    /// <summary>A step of a lock, a queue, or the like, in the words of its docstring.</summary>
    public (Importance Weight, string Phrase, string Outline)? DescribePrimitive(
        Position at, Position method, Value result)
    {
        // A docstring such as "takes {}|doesn't get {}" has a second template for a call that returns False.
        var templates = method.Code.Docstring.Split('|');
        var template = result == Value.False ? templates[^1] : templates[0];
        if (template.Length == 0)
        {
            return at.Syntax is With ? null : (Importance.Decision, Describe(at, result), "");
        }

        var phrase = template.Replace("{}", NamePrimitive(at, method), StringComparison.Ordinal);
        var verb = template.Split(' ')[0];
        var isOutlined = verb is not ("releases" or "notifies" or "sleeps");
        return (Weigh(template, phrase), phrase, isOutlined ? verb : "");
    }

    private static Importance Weigh(string template, string phrase) => template switch
    {
        // Which of several numbered locks a thread takes can decide the run.
        "takes {}" when phrase.EndsWith(')') => Importance.Decision,
        "takes {}" or "releases {}" or "sleeps" or "starts a thread" or "joins {}" => Importance.Routine,
        _ => Importance.Change,
    };

    /// <summary>Names a lock or the like, with its number unless it's simply an attribute of <c>self</c>.</summary>
    private string NamePrimitive(Position at, Position method)
    {
        var quote = quoter.QuoteReceiver(transcript.CurrentThread, at);
        if (CodeQuoter.GetReceiver(at) is MemberAccess(Name("self"), _))
        {
            return quote;
        }

        // The outermost call has the object that the code names: a condition, and not the lock inside it.
        var outermost =
            machine.GetCallStack().TakeWhile(call => call.Code.Author == Author.Library).LastOrDefault(method);
        var firstVariable = machine.Heap[outermost.Frame, HeapField.Frame.Count];
        var receiver = values.Unwrap(firstVariable);
        return values.FindLabel(receiver) is { } label ? $"{quote} ({label})" : quote;
    }

    /// <summary>Whether a call's result is worth mentioning. <c>None</c> counts only if the code uses it.</summary>
    private static bool HasResult(Position at, Value result) => result != Value.None
        || (at.Syntax is Call && at.Code.Instructions[at.Index + 1].Op is not (Op.Pop or Op.Return));
}
