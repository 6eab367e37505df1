using Interview.Judge.Reading;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Compiling;

/// <summary>Matches the arguments of a call to the parameters of a function.</summary>
internal sealed class Signature(List<FunctionParameter> parameters)
{
    private readonly int _positionalCount = parameters.Count(each => each.Kind == ParameterKind.Positional);
    private readonly int _restIndex = parameters.FindIndex(each => each.Kind == ParameterKind.Rest);
    private readonly int _keywordsIndex = parameters.FindIndex(each => each.Kind == ParameterKind.Keywords);

    public int Count { get; } = parameters.Count;

    /// <summary>Fills the slots of the parameters that the call names, and leaves the others unset.</summary>
    public void Bind(Machine machine, Definition function, in Arguments arguments, Span<Value> slots)
    {
        var given = arguments.Count;
        for (var i = 0; i < given && i < _positionalCount; i++)
        {
            slots[i] = arguments[i];
        }

        if (_restIndex >= 0)
        {
            slots[_restIndex] = machine.Heap.Allocate(Kind.Tuple, Math.Max(0, given - _positionalCount));
            for (var i = _positionalCount; i < given; i++)
            {
                machine.Heap[slots[_restIndex], i - _positionalCount] = arguments[i];
            }
        }
        else if (given > _positionalCount)
        {
            RefuseMissing(function, machine.ListMissingParameters(function, arguments[0]).FirstOrDefault());
            var noun = _positionalCount == 1 ? "argument" : "arguments";
            var verb = given == 1 ? "was" : "were";
            throw machine.TypeError(
                $"{function.Name}() takes {_positionalCount} positional {noun} but {given} {verb} given");
        }

        if (_keywordsIndex >= 0)
        {
            slots[_keywordsIndex] = machine.NewDict();
        }

        for (var i = 0; i < arguments.Keywords.Length; i++)
        {
            BindKeyword(machine, function, arguments, i, slots);
        }
    }

    /// <summary>The error for a parameter without an argument.</summary>
    public Exception Missing(Machine machine, string function, int parameter) =>
        machine.TypeError($"{function}() is missing the argument '{parameters[parameter].Name}'");

    private static void RefuseMissing(Definition function, string? parameter)
    {
        if (parameter is not null)
        {
            throw new UnsupportedException($"The judge's `{function.Name}` has no `{parameter}` parameter.");
        }
    }

    private void BindKeyword(Machine machine, Definition function, in Arguments arguments, int index, Span<Value> slots)
    {
        var argument = arguments[arguments.Count + index];
        var name = machine.ToText(arguments.Keywords[index]);
        machine.Budget.Spend(10 + Count);
        var at = parameters.FindIndex(each => each.Name == name
            && each is { IsPositionalOnly: false, Kind: ParameterKind.Positional or ParameterKind.KeywordOnly });
        if (at >= 0)
        {
            if (slots[at].IsSet)
            {
                throw machine.TypeError($"{function.Name}() got multiple values for argument '{name}'");
            }

            slots[at] = argument;
        }
        else if (_keywordsIndex >= 0)
        {
            machine.Put(slots[_keywordsIndex], arguments.Keywords[index], argument);
        }
        else
        {
            var missing = machine.ListMissingParameters(function, arguments[0]);
            RefuseMissing(function, missing.FirstOrDefault(parameter => parameter == name));
            throw machine.TypeError($"{function.Name}() got an unexpected keyword argument '{name}'");
        }
    }
}
