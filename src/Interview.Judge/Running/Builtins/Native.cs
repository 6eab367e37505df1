using Interview.Judge.Reading;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>A function that is written in C#. It's one operation: no other thread runs in the middle of it.</summary>
internal sealed class Native : Definition
{
    private readonly Signature _signature;
    private readonly string[] _parameters;

    /// <summary>Creates a built-in function from a Python-style signature.</summary>
    /// <param name="header">
    /// As in Python, such as <c>sorted([items], *, key=, reverse=)</c>. A parameter with "=" is optional, and one in
    /// brackets takes any iterable, a generator too. Only those after a "/" or a "*" can be passed by keyword.
    /// </param>
    /// <param name="body">The implementation.</param>
    /// <param name="owner">The class of which it's a method, or null.</param>
    public Native(string header, NativeBody body, Class? owner)
        : base(header[..header.IndexOf('(', StringComparison.Ordinal)], Author.Library)
    {
        var written = header[(Name.Length + 1)..^1].Split(", ", StringSplitOptions.RemoveEmptyEntries);
        if (owner is not null)
        {
            written = ["self", .. written];
        }

        Body = body;
        Owner = owner;
        _parameters = Array.FindAll(written, each => each is not ("/" or "*"));
        Iterable = Array.FindIndex(_parameters, each => each[0] == '[');
        Rest = Array.FindIndex(_parameters, each => each is ['*', not '*', ..]);
        _signature = new(ParseParameters(written, _parameters));
    }

    public NativeBody Body { get; }

    public Class? Owner { get; }

    /// <summary>The index of the parameter that takes an iterable, or -1.</summary>
    public int Iterable { get; }

    /// <summary>The index of the <c>*args</c> parameter, or -1.</summary>
    public int Rest { get; }

    /// <summary>
    /// Whether the function never reads its arguments' contents, so other threads can't observe its timing.
    /// </summary>
    public bool IsQuiet { get; set; }

    /// <summary>The method that is called instead, if the only argument has it, such as <c>__len__</c>.</summary>
    public string? Hook { get; set; }

    public Value[] Bind(Machine machine, in Arguments arguments)
    {
        var slots = new Value[_parameters.Length];
        _signature.Bind(machine, this, arguments, slots);
        for (var i = 0; i < slots.Length; i++)
        {
            if (!slots[i].IsSet && _parameters[i][^1] != '=')
            {
                throw _signature.Missing(machine, Name, i);
            }
        }

        if (Owner is null || machine.GetClass(slots[0]).Is(Owner))
        {
            return slots;
        }

        throw machine.TypeError($"{Name}() needs a '{Owner.Name}' object");
    }

    /// <summary>Parses the parameters. Only the written list still has the "/" and "*" markers.</summary>
    private static List<FunctionParameter> ParseParameters(string[] written, string[] parameters)
    {
        var marker = Array.FindIndex(written, each => each[0] is '/' or '*');
        var parsed = new List<FunctionParameter>();
        foreach (var (at, text) in parameters.Index())
        {
            var followsMarker = marker >= 0 && at >= marker;
            var isKeywordOnly = followsMarker && written[marker] != "/";
            var kind = text switch
            {
                ['*', '*', ..] => ParameterKind.Keywords,
                ['*', ..] => ParameterKind.Rest,
                _ when isKeywordOnly => ParameterKind.KeywordOnly,
                _ => ParameterKind.Positional,
            };
            parsed.Add(
                new FunctionParameter(text.Trim('[', ']', '*', '='), kind) { IsPositionalOnly = !followsMarker });
        }

        return parsed;
    }
}

/// <summary>The implementation of a built-in function. Omitted arguments are unset.</summary>
internal delegate Value NativeBody(Machine m, Value[] a);
