using System.Numerics;
using Interview.Judge.Reading;
using Interview.Judge.Running;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>
/// Finds locals that only determine how long a short sleep takes, as in <c>sleep(min(0.01 * attempt, 1))</c>. They grow
/// with each retry, but their values make no difference, short of overflowing a float.
/// </summary>
internal sealed class BackoffCounters(Machine machine)
{
    private readonly Dictionary<Code, int[]> _countersByCode = [];

    /// <summary>The indexes of a function's counters, in ascending order.</summary>
    public int[] Find(Code code)
    {
        if (code.Author != Author.Learner || !machine.Reductions.HasFlag(Reductions.BackoffCounters))
        {
            return [];
        }

        if (!_countersByCode.TryGetValue(code, out var counters))
        {
            counters = Analyze(code);
            _countersByCode[code] = counters;
        }

        return counters;
    }

    private static IEnumerable<Node> Flatten(IEnumerable<Node> block) => block.SelectMany(statement => statement switch
    {
        If branch => Flatten([.. branch.Then, .. branch.Otherwise]),
        While loop => Flatten([.. loop.Body, .. loop.Otherwise]),
        For loop => Flatten([.. loop.Body, .. loop.Otherwise]),
        With with => Flatten(with.Body),
        TryExcept attempt => Flatten([.. attempt.Body, .. attempt.Handlers, .. attempt.Otherwise]),
        Handler handler => Flatten(handler.Body),
        TryFinally attempt => Flatten([.. attempt.Body, .. attempt.Finally]),
        _ => [statement],
    });

    private int[] Analyze(Code code)
    {
        var statements = Flatten(code.Routine.Body).ToList();
        if (code.Routine.Kind != RoutineKind.Function || !statements.Exists(statement => IsSleep(code, statement)))
        {
            return [];
        }

        var locals = Enumerable.Range(0, code.Variables.Length).Skip(code.Signature.Count);
        var unsharedLocals = locals.Except(code.Cells).Except(code.Captures.Select(capture => capture.Own));
        return [.. unsharedLocals.Where(variable => IsCounter(code, variable, statements))];
    }

    private bool IsCounter(Code code, int variable, List<Node> statements)
    {
        machine.Budget.Spend(code.Instructions.Length);
        var harmlessUses = new HashSet<Node>(ReferenceEqualityComparer.Instance);
        foreach (var statement in statements)
        {
            var candidate = new Candidate(code, machine.ToText(code.Variables[variable]), []);
            if (IsHarmless(statement, candidate))
            {
                harmlessUses.UnionWith(candidate.Uses);
            }
        }

        return code.Instructions.Index()
            .Where(use => use.Item.Op is Op.LoadLocal or Op.StoreLocal && use.Item.Argument == variable)
            .All(use => harmlessUses.Contains(code.Sites[use.Index]));
    }

    /// <summary>
    /// Whether a statement only assigns a nonnegative number to the candidate, or is a short sleep. Computing the
    /// bounds also adds the statement's uses of the candidate to <see cref="Candidate.Uses"/>.
    /// </summary>
    private bool IsHarmless(Node statement, Candidate candidate) => statement switch
    {
        Assign([Name target], var value) when target.Id == candidate.Id =>
            !double.IsNaN(GetBound(target, candidate) + GetBound(value, candidate)),
        AugmentedAssign(Name target, var op, var value) when target.Id == candidate.Id =>
            !double.IsNaN(GetBound(new Binary(op, target, value), candidate)),
        Call(_, [var seconds], []) when IsSleep(candidate.Code, statement) =>
            GetBound(seconds, candidate) < Machine.LongDelaySeconds,
        _ => false,
    };

    private bool IsSleep(Code code, Node statement) => statement is Call call
        && machine.FindFunctionCode(Resolve(code, call.Function)) is { Reduction: Reductions.Sleeps };

    /// <summary>An upper bound of an expression, or NaN unless it's sure to be a number that isn't negative.</summary>
    private double GetBound(Expression expression, Candidate candidate)
    {
        double Bound(Expression operand) => GetBound(operand, candidate);
        if (expression is Name name && name.Id == candidate.Id)
        {
            candidate.Uses.Add(name);
            return double.PositiveInfinity;
        }

        return expression switch
        {
            Literal(BigInteger { Sign: >= 0 } number) => (double)number,
            Literal(double number and >= 0) => number,
            Binary(Operator.Add, var left, var right) => Bound(left) + Bound(right),
            Binary(Operator.Multiply, var left, var right) => Bound(left) * Bound(right),

            // A power counts as unbounded. Adding the operands' bounds keeps a NaN from either of them.
            Binary(Operator.Power, var left, var right) => Bound(left) + Bound(right) + double.PositiveInfinity,
            Call(var function, var arguments, []) => GetCallBound(function, arguments, candidate),
            _ => GetConstantBound(candidate.Code, expression),
        };
    }

    private double GetCallBound(Expression function, List<Expression> arguments, Candidate candidate) =>
        (GetLibraryName(candidate.Code, function), arguments) switch
        {
            ("min", [var left, var right]) => Math.Min(GetBound(left, candidate), GetBound(right, candidate)),
            ("uniform", [var left, var right]) => Math.Max(GetBound(left, candidate), GetBound(right, candidate)),
            ("random", []) => 1,
            _ => double.NaN,
        };

    private double GetConstantBound(Code code, Expression expression)
    {
        var constant = Resolve(code, expression);
        if (constant.Tag is not (Tag.SmallInt or Tag.Float))
        {
            return double.NaN;
        }

        var number = machine.ToDouble(constant);
        return number >= 0 ? number : double.NaN;
    }

    private string? GetLibraryName(Code code, Expression function) =>
        machine.Pool.FindDefinition(Resolve(code, function)) is { Author: Author.Library } found ? found.Name : null;

    /// <summary>The value of a constant global or of a module's member, or unset.</summary>
    private Value Resolve(Code code, Expression expression)
    {
        if (expression is MemberAccess member
            && machine.Pool.FindDefinition(Resolve(code, member.Target)) is PythonModule module)
        {
            return machine.GetMember(module, machine.Pool.Text(member.Name));
        }

        if (expression is not Name(var id))
        {
            return Value.Unset;
        }

        var name = machine.Pool.Text(id);
        if (code.Variables.Contains(name) || machine.IsReassigned(name))
        {
            return Value.Unset;
        }

        return machine.Modules.FindGlobal(code.Module, name).Or(machine.Modules.FindFallback(code.Module, name));
    }

    private sealed record Candidate(Code Code, string Id, List<Name> Uses);
}
