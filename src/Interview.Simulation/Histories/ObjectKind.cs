namespace Interview.Simulation.Histories;

/// <summary>The data type of the objects in a history.</summary>
public enum ObjectKind
{
    /// <summary>A single value with read, write, and compare-and-set.</summary>
    Register,

    /// <summary>An integer with read and add.</summary>
    Counter,

    /// <summary>A list with read and append.</summary>
    List,

    /// <summary>A queue: first in, first out.</summary>
    Queue,

    /// <summary>A string with read, write, and append.</summary>
    Text,
}

/// <summary>Infers the data type of a history's objects from its requests.</summary>
internal static class ObjectKinds
{
    /// <summary>Infers the data type of a history's objects, defaulting to a register if it has only reads.</summary>
    /// <param name="history">The operations.</param>
    /// <exception cref="FormatException">
    /// The requests imply different types, or a queue is read. The message identifies them.
    /// </exception>
    public static ObjectKind Of(IEnumerable<Operation<Request, string>> history)
    {
        var requests = history.Select(operation => operation.Input).ToList();
        var distinctKinds =
            requests.Where(input => Of(input.Verb) is not null).DistinctBy(input => Of(input.Verb)).ToArray();
        if (distinctKinds is [var first, var second, ..])
        {
            throw new FormatException(
                $"All objects in a history must have the same type, but “{first}” is for a {Word(first)} and "
                + $"“{second}” is for a {Word(second)}.");
        }

        var kind = distinctKinds is [var only] ? Of(only.Verb)!.Value : ObjectKind.Register;
        if (kind == ObjectKind.Queue && requests.Exists(input => input.Verb == Verb.Read))
        {
            throw new FormatException("A queue doesn't support read. Use dequeue.");
        }

        return kind;
    }

    private static string Word(Request request) => Of(request.Verb).ToString()!.ToLowerInvariant();

    private static ObjectKind? Of(Verb verb) => verb switch
    {
        Verb.Write or Verb.CompareAndSet => ObjectKind.Register,
        Verb.Add => ObjectKind.Counter,
        Verb.Append => ObjectKind.List,
        Verb.Enqueue or Verb.Dequeue => ObjectKind.Queue,
        _ => null,
    };
}
