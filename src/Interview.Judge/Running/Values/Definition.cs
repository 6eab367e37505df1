namespace Interview.Judge.Running.Values;

/// <summary>Code, a class, a module, or a built-in function: it's the same in every state.</summary>
internal closed class Definition(string name, Author author)
{
    public string Name => name;

    public Author Author => author;

    /// <summary>The Python value that refers to this definition.</summary>
    public Value Value { get; set; }
}

/// <summary>The origin of Python code: the library, the check, or the learner.</summary>
internal enum Author
{
    Library,
    Learner,
    Check,
}

/// <summary>A module or a class.</summary>
internal closed class Namespace(string name, Author author) : Definition(name, author)
{
    /// <summary>
    /// The members that were set while the program was loaded and that refer to no object. All others, and every later
    /// assignment, are part of the state.
    /// </summary>
    public Dictionary<int, Value> Constants { get; } = [];

    /// <summary>Whether any of the namespace's members are stored in the program state.</summary>
    public bool HasState { get; set; }
}

internal sealed class PythonModule(string name, Author author) : Namespace(name, author);
