using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Compiling;

/// <summary>A compiled function, class body, or module. Without captured variables, it's the function, too.</summary>
internal sealed class Code(Routine routine, PythonModule module) : Definition(routine.Name, module.Author)
{
    public Routine Routine => routine;

    public PythonModule Module => module;

    public Signature Signature { get; } = new(routine.Parameters);

    public string Docstring => routine.Body is [Literal(string text), ..] ? text : "";

    /// <summary>For each parameter, its default if that's a literal.</summary>
    public Value[] Defaults { get; } = new Value[routine.Parameters.Count];

    /// <summary>The indexes of the parameters whose defaults are evaluated when the function is defined.</summary>
    public List<int> Computed { get; } = [];

    /// <summary>The keywords of its calls; the first entry is empty.</summary>
    public List<Value[]> Keywords { get; } = [[]];

    public Instruction[] Instructions { get; set; } = [];

    /// <summary>For each instruction, the syntax that it comes from.</summary>
    public Node[] Sites { get; set; } = [];

    /// <summary>For each instruction, which of the first 64 variables can still be read.</summary>
    public ulong[] Live { get; set; } = [];

    /// <summary>For each instruction, the variable with the exception that is being handled, or -1.</summary>
    public int[] HandledErrors { get; set; } = [];

    public DelayAnalyzer? Jitter { get; set; }

    /// <summary>The variable names, parameters first. Compiler-generated names start with a dot.</summary>
    public Value[] Variables { get; set; } = [];

    /// <summary>The variables that inner functions use.</summary>
    public int[] Cells { get; set; } = [];

    /// <summary>The captured variables, each with its slot in the enclosing function and in this one.</summary>
    public (int Outer, int Own)[] Captures { get; set; } = [];

    public int FrameLength { get; set; }

    public bool IsGenerator { get; set; }

    public bool IsAtomic { get; private set; }

    /// <summary>The reduction under which a call is independent of other threads' steps.</summary>
    public Reductions Reduction { get; set; }

    private Code? Atomic { get; set; }

    /// <summary>Returns a version of this code that runs as a single step.</summary>
    public Code AsAtomic(ValuePool pool)
    {
        if (IsAtomic || IsGenerator)
        {
            return this;
        }

        Atomic ??= pool.Define((Code)MemberwiseClone());
        Atomic.IsAtomic = true;
        return Atomic;
    }
}
