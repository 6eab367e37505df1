namespace Interview.Judge.Running.Values;

/// <summary>A Python class.</summary>
internal sealed class Class : Namespace
{
    private Class(string name, Author author, IEnumerable<Class> ancestors)
        : base(name, author)
    {
        Order = [this, .. ancestors];
        Layout = Order.Max(type => type.Layout);
        StoresThreadNumbers = Array.Exists(Order, type => type is
        {
            Name: "Lock" or "RLock" or "Condition" or "Event" or "Thread" or "ThreadPoolExecutor",
            Author: Author.Library,
        });
        IsError = Array.Exists(Order, type => type is { Name: "BaseException", Author: Author.Library });
    }

    /// <summary>The method resolution order: the class and its ancestors.</summary>
    public Class[] Order { get; }

    /// <summary>
    /// The heap layout of instances, or <see cref="Kind.Immediate"/> if only the constructor can create them.
    /// </summary>
    public Kind Layout { get; private set; }

    public bool IsError { get; }

    /// <summary>Whether its instances store thread IDs.</summary>
    public bool StoresThreadNumbers { get; }

    /// <summary>The code of its <c>class</c> statement; null if it's built in.</summary>
    public Definition? Body { get; private set; }

    /// <summary>The function that's invoked when the class is called, as for <c>int</c>.</summary>
    public Value Constructor { get; set; }

    /// <summary>
    /// Whether it defines a method that operators and built-in functions call, such as <c>__eq__</c>.
    /// </summary>
    public bool HasOperators { get; set; }

    public static Class BuiltIn(string name, Kind layout, Class? parent) =>
        new(name, Author.Library, parent?.Order ?? []) { Layout = layout };

    /// <summary>Creates a subclass, or returns null if its bases have no consistent method resolution order.</summary>
    /// <remarks>K. Barrett et al., "A Monotonic Superclass Linearization for Dylan", 1996 (C3).</remarks>
    public static Class? Derive(string name, Author author, Definition body, Class[] bases)
    {
        List<List<Class>> lists = [.. bases.Select(each => each.Order.ToList()), [.. bases]];
        var ancestors = new List<Class>();
        lists.RemoveAll(list => list.Count == 0);
        while (lists.Count > 0)
        {
            // The next ancestor is the first head of a list that isn't in the tail of any list.
            var next = lists.Select(list => list[0])
                .FirstOrDefault(head => lists.TrueForAll(list => list.IndexOf(head) <= 0));
            if (next is null)
            {
                return null;
            }

            ancestors.Add(next);
            lists.ForEach(list => list.Remove(next));
            lists.RemoveAll(list => list.Count == 0);
        }

        return new(name, author, ancestors) { Body = body };
    }

    public bool Is(Class other) => this == other || Array.IndexOf(Order, other) >= 0;
}
