using System.Runtime.InteropServices;

namespace Interview.Judge.Running.Compiling;

/// <summary>A bytecode instruction, with its source line and its exception handler, or -1 for none.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Instruction(Op Op, int Argument, int Extra, int Line, int Handler)
{
    public bool Jumps => Op is Op.Jump or Op.JumpIfTrue or Op.JumpIfFalse or Op.Next;

    public bool Continues => Op is not (Op.Jump or Op.Return or Op.Raise or Op.Fail);

    /// <summary>The instruction's net effect on the depth of the operand stack.</summary>
    public int StackEffect => Op switch
    {
        Op.Constant or Op.Copy or Op.LoadLocal or Op.LoadCell or Op.LoadGlobal or Op.LoadIntrinsic => 1,
        Op.MakeClass => 1,
        Op.Pop or Op.StoreLocal or Op.StoreCell or Op.StoreGlobal or Op.JumpIfTrue or Op.JumpIfFalse => -1,
        Op.LoadItem or Op.Binary or Op.Matches => -1,
        Op.Apply => -2,
        Op.StoreItem => -3,
        Op.LoadAttribute => Argument == 0 ? -1 : 0,
        Op.StoreAttribute => Argument == 0 ? -3 : -2,
        Op.Build or Op.MakeFunction => 1 - Extra,
        Op.Call => -Argument,
        Op.Unpack => Argument - 1,
        _ => 0,
    };
}

/// <summary>The opcodes. Storing an unset value deletes the target.</summary>
internal enum Op
{
    Constant,
    Pop,

    /// <summary>Pushes a copy of the operand at the given depth, where 1 is the top.</summary>
    Copy,

    /// <summary>Moves the top operand down to the given depth.</summary>
    Sink,
    LoadLocal,
    StoreLocal,
    LoadCell,
    StoreCell,
    LoadGlobal,
    StoreGlobal,
    LoadIntrinsic,

    /// <summary>Loads an attribute. Without an argument, the name is on the stack.</summary>
    LoadAttribute,

    /// <summary>
    /// Stores an attribute. Without an argument, the name is on the stack. The extra is 1 to bypass <c>__setattr__</c>.
    /// </summary>
    StoreAttribute,
    LoadItem,
    StoreItem,

    /// <summary>The argument is the operator, and the extra is 1 in an augmented assignment.</summary>
    Binary,

    /// <summary>The argument is the kind of display, and the extra its number of items.</summary>
    Build,

    /// <summary>The argument is the number of targets, and the extra is the place of a starred one, or -1.</summary>
    Unpack,
    Jump,

    /// <summary>The extra is a <see cref="TestNarration"/>.</summary>
    JumpIfTrue,
    JumpIfFalse,
    Iterate,

    /// <summary>Replaces an iterator with its next item, or drops it and jumps.</summary>
    Next,

    /// <summary>The argument is the number of arguments, and the extra an index into the code's keywords.</summary>
    Call,

    /// <summary>Calls a function with a tuple and a dict of arguments.</summary>
    Apply,

    /// <summary>The argument is the code, and the extra its number of computed defaults.</summary>
    MakeFunction,

    /// <summary>Makes a class of the variables of the running body.</summary>
    MakeClass,
    Return,
    Yield,
    Raise,

    /// <summary>Tests whether an exception is an instance of a class.</summary>
    Matches,

    /// <summary>An assert has failed; the operand is its message.</summary>
    Fail,
}

/// <summary>How a run's narration describes a conditional jump's test.</summary>
internal enum TestNarration
{
    Silently,
    AsItIs,

    /// <summary>The source negates the test with <c>not</c>.</summary>
    Negated,
}
