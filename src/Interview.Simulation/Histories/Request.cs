namespace Interview.Simulation.Histories;

/// <summary>A client's request to a named object, used by all of the built-in sequential models.</summary>
/// <param name="Verb">The operation to perform.</param>
/// <param name="Key">The name of the register, counter, queue or list.</param>
/// <param name="Value">The value to store, enqueue, append, or a whole number to add; empty for the others.</param>
/// <param name="Expected">The value that a compare-and-set expects; empty for the others.</param>
public readonly record struct Request(Verb Verb, string Key, string Value = "", string Expected = "")
{
    /// <summary>The result that acknowledges an update with no return value.</summary>
    public const string Done = "ok";

    /// <summary>Creates a read request.</summary>
    /// <param name="key">The object's name.</param>
    public static Request Read(string key) => new(Verb.Read, key);

    /// <summary>Creates a write request.</summary>
    /// <param name="key">The object's name.</param>
    public static Request Write(string key, string value) => new(Verb.Write, key, value);

    /// <summary>Formats the request as history text, such as <c>write x 1</c>.</summary>
    public override string ToString() => Verb switch
    {
        Verb.CompareAndSet => $"cas {Key} {Expected} {Value}",
        Verb.Read or Verb.Dequeue => $"{Word} {Key}",
        _ => $"{Word} {Key} {Value}",
    };

    private string Word => Verb switch
    {
        Verb.Read => "read",
        Verb.Write => "write",
        Verb.CompareAndSet => "cas",
        Verb.Add => "add",
        Verb.Append => "append",
        Verb.Enqueue => "enqueue",
        Verb.Dequeue => "dequeue",
        _ => throw new InvalidOperationException($"{Verb} isn't a known operation."),
    };

    /// <summary>Creates an exception for a request that a model doesn't support.</summary>
    internal static ArgumentOutOfRangeException Unsupported(string kind, in Request operation, string can) =>
        new(nameof(operation), operation, $"Must be an operation that a {kind} supports: {can}.");
}

/// <summary>The operations that a request can perform.</summary>
public enum Verb
{
    /// <summary>Returns the value, the count, or the whole list.</summary>
    Read,

    /// <summary>Stores a value and returns <see cref="Request.Done"/>.</summary>
    Write,

    /// <summary>Stores a value if the current value is the expected one, and returns <c>yes</c> or <c>no</c>.</summary>
    CompareAndSet,

    /// <summary>Adds an integer to a counter and returns <see cref="Request.Done"/>.</summary>
    Add,

    /// <summary>Appends a value to a list or string and returns <see cref="Request.Done"/>.</summary>
    Append,

    /// <summary>Adds a value to the back of a queue and returns <see cref="Request.Done"/>.</summary>
    Enqueue,

    /// <summary>Removes and returns the front of a queue, or returns <c>empty</c>.</summary>
    Dequeue,
}
