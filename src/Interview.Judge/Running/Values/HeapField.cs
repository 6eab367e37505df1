namespace Interview.Judge.Running.Values;

/// <summary>The field indexes of the heap objects that make up a state.</summary>
internal static class HeapField
{
    public const int Type = 0;
    public const int Attributes = 1;
    public const int Items = 2;

    /// <summary>The root of a state.</summary>
    public static class World
    {
        public const int Threads = 0;

        /// <summary>The globals and class attributes of the check that can change.</summary>
        public const int Memory = 1;

        /// <summary>Counters that number threads, classes, and the objects whose <c>id</c> was asked for.</summary>
        public const int LastThread = 2;
        public const int LastClass = 3;
        public const int LastId = 4;

        /// <summary>The objects that a replay displays. Empty during a search.</summary>
        public const int Watched = 5;

        /// <summary>See <see cref="SystemClock"/>.</summary>
        public const int Elapsed = 6;
    }

    /// <summary>A thread or a process that is alive.</summary>
    public static class Thread
    {
        public const int Number = 0;
        public const int Frame = 1;
        public const int Depth = 2;

        /// <summary>Its <c>threading.Thread</c>.</summary>
        public const int Object = 3;

        /// <summary>The globals and class attributes of the judged code that can change.</summary>
        public const int Memory = 4;

        /// <summary>Whether no other thread shares its memory.</summary>
        public const int IsProcess = 5;
        public const int LastUuid = 6;

        /// <summary>See <see cref="ThreadGroups"/>.</summary>
        public const int Group = 7;
        public const int Count = 8;
    }

    /// <summary>A call in progress. Its variables follow these fields, and its operands follow those.</summary>
    public static class Frame
    {
        public const int Code = 0;

        /// <summary>The index of the next instruction.</summary>
        public const int Next = 1;

        /// <summary>The number of operands.</summary>
        public const int Operands = 2;
        public const int Caller = 3;

        /// <summary>The <c>ReturnAction</c> to take when the call returns.</summary>
        public const int Then = 4;

        /// <summary>A value that overrides the call's result, such as the new object after <c>__init__</c>.</summary>
        public const int Result = 5;
        public const int Count = 6;
    }

    /// <summary>An iterator over a built-in container.</summary>
    public static class Iterator
    {
        public const int Iterable = 0;
        public const int Next = 1;

        /// <summary>What must not change during the loop: the length, or the keys of an OrderedDict.</summary>
        public const int Shape = 2;

        /// <summary>Whether code can refer to the iterator, so that several threads may advance it.</summary>
        public const int HasName = 3;
    }

    /// <summary>The keys, the values, or the items of a dict.</summary>
    public static class View
    {
        public const int Dict = 0;

        /// <summary>Holds a <see cref="ViewPart"/>.</summary>
        public const int Part = 1;
    }

    /// <summary>The values of <see cref="View.Part"/>. The first two are offsets into a dict's entry.</summary>
    public static class ViewPart
    {
        public const int Keys = 0;
        public const int Values = 1;
        public const int Pairs = 2;
    }

    /// <summary>A range or a slice.</summary>
    public static class Range
    {
        public const int Start = 0;
        public const int Stop = 1;
        public const int Step = 2;
    }

    /// <summary>A function with defaults or captured variables, which follow its code.</summary>
    public static class Function
    {
        public const int Code = 0;
    }

    /// <summary>A function that is bound to an object.</summary>
    public static class Method
    {
        public const int Function = 0;
        public const int Self = 1;
    }

    /// <summary>A static method or a class method.</summary>
    public static class Wrapper
    {
        public const int Function = 0;
    }

    public static class Property
    {
        public const int Getter = 0;
        public const int Setter = 1;
    }

    /// <summary>The result of <c>super()</c>.</summary>
    public static class Super
    {
        public const int Class = 0;
        public const int Self = 1;
    }

    /// <summary>A generator, and the error to raise in it when it resumes.</summary>
    public static class Generator
    {
        public const int Frame = 0;
        public const int Error = 1;
    }

    /// <summary>A variable that an inner function captures.</summary>
    public static class Cell
    {
        public const int Value = 0;
    }

    /// <summary>The cells of one global or class attribute in a memory block.</summary>
    public static class MemberEntry
    {
        public const int Owner = 0;
        public const int Name = 1;
        public const int Value = 2;
        public const int Count = 3;
    }
}
