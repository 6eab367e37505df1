using System.Text.RegularExpressions;
using Interview.Judge.Reading;

namespace Interview.Judge.Running.Compiling;

/// <summary>Finds the calls whose results end up in a delay, by following names through one module.</summary>
/// <remarks>
/// Random values must differ to serve as tokens, but a retry loop that drew a new delay each time would never reach
/// the same state twice. So the calls that are found here get a fixed value.
/// </remarks>
internal sealed partial class DelayAnalyzer
{
    private readonly List<(string Name, Expression Value)> _flows = [];
    private readonly HashSet<string> _followed = [with(StringComparer.Ordinal)];
    private readonly HashSet<Node> _calls = [with(ReferenceEqualityComparer.Instance)];

    [GeneratedRegex(
        "(sleep|wait|delay|jitter|backoff|pause|timeout|timer)$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex DelayName { get; }

    /// <summary>Records the values that a node assigns, returns, or passes on.</summary>
    public void Record(Node node, string function)
    {
        switch (node)
        {
            case Assign([var target, ..], var value): _flows.Add((GetName(target), value)); break;
            case AugmentedAssign(var target, _, var value): _flows.Add((GetName(target), value)); break;
            case Return(var value): _flows.Add((function, value)); break;

            // A call in a comparison, such as random() < 0.5, isn't used as a token, so it gets a fixed value too.
            case Binary(var op, Call draw, _)
                when op is Operator.Less or Operator.LessOrEqual or Operator.Greater or Operator.GreaterOrEqual:
                _calls.Add(draw);
                break;
            case Call(var callee, [var first, ..] arguments, var keywords):
                _flows.AddRange(keywords.Zip(arguments[^keywords.Count..]));
                _flows.Add(($"argument of {GetName(callee)}", first));
                break;
        }
    }

    public bool Includes(Node call)
    {
        if (_followed.Count == 0)
        {
            FollowDelays();
        }

        return _calls.Contains(call);
    }

    private static string GetName(Expression expression) => expression switch
    {
        Name(var id) => id,
        MemberAccess(_, var name) => name,
        Call(var callee, _, _) => GetName(callee),
        _ => "",
    };

    private static List<Expression> GetOperands(Expression expression) => expression switch
    {
        Binary(_, var left, var right) => [left, right],
        Conditional(_, var then, var otherwise) => [then, otherwise],
        Call call when GetName(call) is "min" or "max" or "int" or "float" or "round" or "abs" => call.Arguments,
        _ => [],
    };

    private void FollowDelays()
    {
        var values = _flows.ToLookup(flow => flow.Name, flow => flow.Value, StringComparer.Ordinal);
        var delays = values.Where(flow => DelayName.IsMatch(flow.Key)).SelectMany(flow => flow);
        var pending = new Stack<Expression>(delays);

        // Never follow the empty name of unnamed expressions. This entry also tells Includes that the search has run.
        _followed.Add("");
        while (pending.TryPop(out var expression))
        {
            _calls.Add(expression);
            GetOperands(expression).ForEach(pending.Push);
            if (_followed.Add(GetName(expression)))
            {
                values[GetName(expression)].ToList().ForEach(pending.Push);
            }
        }
    }
}
