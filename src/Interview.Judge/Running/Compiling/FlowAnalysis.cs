using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Compiling;

/// <summary>Control-flow analyses of a routine's instructions.</summary>
internal static class FlowAnalysis
{
    /// <summary>A set of live variables is one <c>ulong</c>. The variables beyond it always count as live.</summary>
    public const int MaxTrackedVariables = 64;

    /// <summary>Computes the maximum depth of the operand stack.</summary>
    public static int MaxStackDepth(Instruction[] instructions)
    {
        var seen = new bool[instructions.Length];
        var pending = new Stack<(int At, int Operands)>([(0, 0)]);
        var maxDepth = 0;
        while (pending.TryPop(out var next))
        {
            if (seen[next.At])
            {
                continue;
            }

            seen[next.At] = true;
            var instruction = instructions[next.At];
            var after = next.Operands + instruction.StackEffect;
            maxDepth = Math.Max(maxDepth, Math.Max(next.Operands, after));
            if (instruction.Handler >= 0)
            {
                // A handler starts with the exception as its only operand.
                pending.Push((instruction.Handler, 1));
            }

            if (instruction.Jumps)
            {
                // When Next jumps, it drops the iterator and pushes no item.
                pending.Push((instruction.Argument, instruction.Op == Op.Next ? after - 1 : after));
            }

            if (instruction.Continues)
            {
                pending.Push((next.At + 1, after));
            }
        }

        return maxDepth;
    }

    /// <summary>Computes the live variables at each instruction. Dead variables aren't part of a state.</summary>
    public static ulong[] ComputeLiveness(Instruction[] instructions, ValuePool pool)
    {
        var live = new ulong[instructions.Length];
        var changed = true;
        while (changed)
        {
            changed = false;
            for (var at = instructions.Length - 1; at >= 0; at--)
            {
                var before = ComputeLiveBefore(instructions[at], at, live, pool);
                changed |= live[at] != before;
                live[at] = before;
            }
        }

        return live;
    }

    private static ulong ComputeLiveBefore(Instruction instruction, int at, ulong[] live, ValuePool pool)
    {
        var variables = 0UL;
        if (instruction.Continues)
        {
            variables |= live[at + 1];
        }

        if (instruction.Jumps)
        {
            variables |= live[instruction.Argument];
        }

        if (instruction.Op == Op.StoreLocal)
        {
            variables &= ~Bit(instruction.Argument);
        }

        if (instruction.Handler >= 0)
        {
            variables |= live[instruction.Handler];
        }

        return variables | Reads(instruction, pool);
    }

    private static ulong Reads(Instruction instruction, ValuePool pool) => instruction.Op switch
    {
        Op.LoadLocal or Op.LoadCell or Op.StoreCell => Bit(instruction.Argument),
        Op.MakeFunction => GetCaptured((Code)pool[new(instruction.Argument)]),
        Op.MakeClass => ulong.MaxValue,
        _ => 0,
    };

    private static ulong GetCaptured(Code inner)
    {
        var variables = 0UL;
        foreach (var (outer, _) in inner.Captures)
        {
            variables |= Bit(outer);
        }

        return variables;
    }

    private static ulong Bit(int variable) => variable < MaxTrackedVariables ? 1UL << variable : 0;
}
