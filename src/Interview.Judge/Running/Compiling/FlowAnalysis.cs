using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Compiling;

/// <summary>Control-flow analyses of a routine's instructions.</summary>
internal static class FlowAnalysis
{
    /// <summary>Computes the maximum depth of the operand stack.</summary>
    public static int MaxStackDepth(Instruction[] instructions)
    {
        var seen = new bool[instructions.Length];
        var open = new Stack<(int At, int Operands)>([(0, 0)]);
        var maxDepth = 0;
        while (open.TryPop(out var next))
        {
            if (next.At >= 0 && !seen[next.At])
            {
                var instruction = instructions[next.At];
                var after = next.Operands + instruction.StackEffect;
                (seen[next.At], maxDepth) = (true, Math.Max(maxDepth, Math.Max(next.Operands, after)));
                open.Push((instruction.Handler, 1));
                open.Push((instruction.Jumps ? instruction.Argument : -1, after - (instruction.Op == Op.Next ? 1 : 0)));
                open.Push((instruction.Continues ? next.At + 1 : -1, after));
            }
        }

        return maxDepth;
    }

    /// <summary>Computes the live variables at each instruction. Dead variables aren't part of a state.</summary>
    public static ulong[] ComputeLiveness(Instruction[] instructions, Pool pool)
    {
        var live = new ulong[instructions.Length];
        for (var changed = true; changed;)
        {
            changed = false;
            for (var at = instructions.Length - 1; at >= 0; at--)
            {
                var instruction = instructions[at];
                var after = (instruction.Continues ? live[at + 1] : 0)
                    | (instruction.Jumps ? live[instruction.Argument] : 0);
                var before = (instruction.Op == Op.StoreLocal ? after & ~Bit(instruction.Argument) : after)
                    | (instruction.Handler >= 0 ? live[instruction.Handler] : 0)
                    | Reads(instruction, pool);
                (changed, live[at]) = (changed || live[at] != before, before);
            }
        }

        return live;
    }

    private static ulong Reads(Instruction instruction, Pool pool) => instruction.Op switch
    {
        Op.LoadLocal or Op.LoadCell or Op.StoreCell => Bit(instruction.Argument),
        Op.MakeFunction => ((Code)pool[new(instruction.Argument)]).Captures
            .Aggregate(0UL, (all, capture) => all | Bit(capture.Outer)),
        Op.MakeClass => ulong.MaxValue,
        _ => 0,
    };

    private static ulong Bit(int variable) => variable < 64 ? 1UL << variable : 0;
}
