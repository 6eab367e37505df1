using Interview.Judge.Reading;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

/// <summary>Is told what a machine does. It mustn't run any Python: that would change where steps end.</summary>
internal interface IObserver
{
    /// <summary>The running instruction read shared data.</summary>
    void Read(Value value);

    /// <summary>It wrote or deleted an attribute, an item, or a variable that others can see.</summary>
    void Wrote(Value value);

    /// <summary>It assigned a local variable.</summary>
    void AssignedLocal();

    /// <summary>It's about to read, write, or delete the item with this key.</summary>
    void Indexed(Value key);

    /// <summary>It called <c>print</c>.</summary>
    void Printed(Value[] items, Value separator);

    /// <summary>It tested the condition of an <c>if</c> or a <c>while</c>.</summary>
    void Tested(bool outcome);

    /// <summary>It made an object, or called a method of it.</summary>
    void Used(Value instance);

    /// <summary>It called a built-in method of a shared container.</summary>
    void Called(string method, Value result);

    /// <summary>A call of Python code has begun.</summary>
    void Entered(Code code, ReadOnlySpan<Value> arguments);

    /// <summary>A call of Python code has returned to the running instruction.</summary>
    void Returned(Position from, Value result);

    /// <summary>It raised an exception that no handler has seen yet.</summary>
    void Raised(Value error);

    void Said(string text);

    /// <summary>The running thread has crashed.</summary>
    void Crashed();
}

/// <summary>A call in progress, and the instruction that it's at.</summary>
/// <remarks>The frame is valid only until the heap is loaded again.</remarks>
internal readonly record struct Position(Code Code, int Index, Value Frame)
{
    public Node Syntax => Code.Sites[Index];

    public Place Place => new(Code.Author == Author.Check ? Source.Check : Source.Code, Code.Instructions[Index].Line);
}
