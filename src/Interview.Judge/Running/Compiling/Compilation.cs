using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Compiling;

/// <summary>Compiles one module and collects the static facts that the judge needs.</summary>
internal sealed class Compilation(PythonModule module, ValuePool pool)
{
    private const int MaxInstructions = 60_000;

    private int _instructions;

    public PythonModule Module => module;

    public ValuePool Pool => pool;

    public List<Compiler> Routines { get; } = [];

    /// <summary>The names that look as if they're assigned more than once.</summary>
    public HashSet<Value> Reassigned { get; } = [];

    /// <summary>The labels of all <c>possible</c> calls, because even an unreached call counts.</summary>
    public List<string> Possibilities { get; } = [];

    public DelayAnalyzer Jitter { get; } = new();

    /// <summary>Whether the module asks for the exception that is being handled, so handlers must keep it.</summary>
    public bool ReadsHandledError { get; set; }

    /// <summary>Compiles the module's body.</summary>
    /// <exception cref="RefusedException">It isn't valid Python.</exception>
    public Code Compile(Routine routine)
    {
        var code = new Compiler(this, routine, outer: null).Compile();
        Routines.ForEach(compiler => compiler.FindVariables());
        Routines.ForEach(compiler => compiler.Finish());
        return code;
    }

    /// <summary>
    /// Counts an instruction against the limit. A <c>finally</c> is copied for each exit path, so nesting multiplies
    /// the size.
    /// </summary>
    public void Count(int line)
    {
        _instructions++;
        if (_instructions > MaxInstructions)
        {
            throw new UnsupportedException(
                "This code is too complex for the judge. Nest fewer `finally` blocks.", line);
        }
    }
}
