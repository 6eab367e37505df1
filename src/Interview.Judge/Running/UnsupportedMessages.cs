namespace Interview.Judge.Running;

/// <summary>Error messages for unsupported Python features, with suggested alternatives.</summary>
internal static class UnsupportedMessages
{
    private const string Outside = "Your code can't reach anything outside the judge. Use what the task gives you.";

    /// <summary>Why a module, or a member of one such as <c>time.strptime</c>, is refused.</summary>
    public static string Import(string name) => $"The judge has no `{name}`. " + name.Split('.')[0] switch
    {
        "asyncio" or "multiprocessing" or "_thread" => "Use `threading`.",
        "Queue" => "Python 3 calls it `queue`.",
        "datetime" or "time" => "Use `time.time()`, or the clock that the task gives you.",
        "os" or "sys" or "io" or "socket" or "subprocess" or "pathlib" or "requests" or "signal" => Outside,
        "re" or "urllib" or "string" => "Use string methods, such as `split` and `startswith`.",
        "pickle" => "Use `json`, or pass the value itself.",
        "decimal" => "Use ints or floats.",
        "weakref" or "sortedcontainers" => "Use a dict or a list.",
        "interview" or "linearizability" => "Only the check can use it.",
        _ => "Write the part that you need yourself.",
    };

    /// <summary>Why a built-in name is refused; null if Python doesn't have it either.</summary>
    public static string? Builtin(string name) => name switch
    {
        "open" or "input" or "exit" or "quit" or "help" or "breakpoint" => $"The judge has no `{name}`. {Outside}",
        "eval" or "exec" or "compile" or "__import__" or "globals" or "locals" or "dir" or "__builtins__" =>
            $"The judge has no `{name}`. Write the code directly, and use variables by name.",
        "bytearray" or "memoryview" or "ascii" => $"The judge has no `{name}`. Use strings.",
        _ => PythonNames.IsMember("builtins", name) ? Import(name) : null,
    };

    public static string Subclass(string name) => $"The judge can't subclass `{name}`. Wrap one in your own class.";

    /// <summary>Why an attribute of a built-in or library object is refused.</summary>
    public static string Attribute(string owner, string name) => name switch
    {
        "__dict__" => "The judge has `__dict__` only on instances of your own classes. Use `getattr` and `setattr`.",
        _ when IsPrivate(name) => $"The judge's `{owner}` has no `{name}`. Use only its documented API.",
        _ => $"The judge's `{owner}` has no `{name}`. Write the part that you need yourself.",
    };

    private static bool IsPrivate(string name) => name.Length > 1 && name[0] == '_' && name[1] != '_';
}
