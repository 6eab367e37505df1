namespace Interview.Judge.Running.Values;

/// <summary>How an object in the heap is laid out; each comment names the fields.</summary>
internal enum Kind
{
    /// <summary>Not in the heap.</summary>
    Immediate,

    /// <summary>The class, and a block of alternating attribute names and values.</summary>
    Instance,

    /// <summary>
    /// An instance's fields and a block of items, as for the next three kinds. A dict's keys and values alternate.
    /// </summary>
    List,
    Deque,
    Dict,
    Set,

    /// <summary>The items.</summary>
    Tuple,

    /// <summary>Items that can grow. It belongs to one field of one object.</summary>
    Block,

    /// <summary>Start, stop, and step. A slice has the same fields.</summary>
    Range,
    Slice,

    /// <summary>A dict, and 0 for its keys, 1 for its values, or 2 for both.</summary>
    View,

    /// <summary>The iterable, the next index, the expected length, and whether the iterator has a name.</summary>
    Iterator,

    /// <summary>Its frame until it ends, and an error to raise in it.</summary>
    Generator,

    /// <summary>Code, the defaults that aren't literals, and the cells that it captured.</summary>
    Function,

    /// <summary>A function and its first argument.</summary>
    Method,

    /// <summary>Getter and setter.</summary>
    Property,

    /// <summary>The wrapped function. A class method has the same field.</summary>
    StaticMethod,
    ClassMethod,

    /// <summary>The class after which to look, and the object.</summary>
    Super,

    /// <summary>The value of a variable that an inner function uses.</summary>
    Cell,

    /// <summary>The world, a thread, or a frame; see <see cref="HeapField"/>.</summary>
    Record,
}
