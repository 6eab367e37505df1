using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

/// <summary>The attribute names that the machine looks up most often.</summary>
internal sealed class Names(ValuePool pool)
{
    public Value Init { get; } = pool.Text("__init__");

    public Value SetAttr { get; } = pool.Text("__setattr__");

    public Value Annotations { get; } = pool.Text("__annotations__");

    public Value Args { get; } = pool.Text("args");

    public Value MaxLen { get; } = pool.Text("maxlen");

    // No code can write a name that begins with a dot.

    /// <summary>The hidden attribute that records where an exception was first raised.</summary>
    public Value Place { get; } = pool.Text(".place");

    public Value Id { get; } = pool.Text(".id");

    /// <summary>Whether operators or built-in functions call a method with this name.</summary>
    public static bool IsOperator(string name) => name is ['_', '_', .., '_', '_']
        and not ("__init__" or "__post_init__" or "__enter__" or "__exit__" or "__annotations__" or "__slots__");
}
