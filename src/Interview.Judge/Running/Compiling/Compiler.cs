using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Compiling;

/// <summary>Compiles one routine.</summary>
/// <remarks>The operand stack is empty between statements, so a value that lives longer gets a variable.</remarks>
internal sealed partial class Compiler(Compilation compilation, Routine routine, Compiler? outer)
{
    private readonly ValuePool _pool = compilation.Pool;
    private readonly Code _code = compilation.Pool.Define(new Code(routine, compilation.Module));
    private readonly Scope _scope = new(routine.Kind, outer?._scope);

    // Until the routine is finished, jumps and handlers name labels, and every variable looks like a global.
    private readonly List<Instruction> _instructions = [];
    private readonly List<Node> _sites = [];
    private readonly List<string?> _handledErrors = [];
    private readonly List<int> _labels = [];
    private Node _site = routine.At.Line > 0 || outer is null ? routine : outer._site;
    private int _handler = -1;

    /// <summary>The nearest class body, which may be this routine itself.</summary>
    private Code? Class => routine.Kind == RoutineKind.Class ? _code : outer?.Class;

    public Code Compile()
    {
        routine.Parameters.ForEach(parameter => _scope.Bind(parameter.Name));
        Compile(routine.Body);
        if (routine.Kind == RoutineKind.Class)
        {
            var fields = routine.Body.OfType<Annotated>().Select(field => new Literal(Mangle(field.Name)));
            Compile(new Display(DisplayKind.Tuple, [.. fields]));
            Store("__annotations__");
            Emit(Op.MakeClass);
        }
        else
        {
            Emit(Op.Constant, Value.None);
        }

        Emit(Op.Return);
        compilation.Routines.Add(this);
        return _code;
    }

    /// <summary>Looks up every name, so that outer routines learn which of their variables this one uses.</summary>
    public void FindVariables()
    {
        foreach (var instruction in _instructions.Where(each => each.Op is Op.LoadGlobal or Op.StoreGlobal))
        {
            var name = (string)_pool[new(instruction.Argument)];
            if (_scope.Find(name) < 0 && _scope.LacksOwner(name))
            {
                throw new RefusedException($"`nonlocal` needs an outer function with a `{name}`.", instruction.Line);
            }
        }
    }

    /// <summary>Completes the code; inner routines come first.</summary>
    public void Finish()
    {
        _code.Instructions = [.. _instructions.Select(Resolve)];
        _code.Sites = [.. _sites];
        _code.Variables = [.. _scope.Variables.Select(_pool.Text)];
        _code.Cells = [.. _scope.Cells];
        _code.Captures = [.. _scope.Captures];
        _code.Live = FlowAnalysis.ComputeLiveness(_code.Instructions, _pool);
        _code.Jitter = compilation.Jitter;
        if (compilation.ReadsHandledError)
        {
            KeepHandledErrors();
        }

        _code.FrameLength = HeapField.Frame.Count + _code.Variables.Length
            + FlowAnalysis.MaxStackDepth(_code.Instructions);
    }

    private void KeepHandledErrors()
    {
        _code.HandledErrors = [.. _handledErrors.Select(name => name is null ? -1 : _scope.Find(name))];
        foreach (var (index, variable) in _code.HandledErrors.Index())
        {
            if (variable is >= 0 and < FlowAnalysis.MaxTrackedVariables)
            {
                _code.Live[index] |= 1UL << variable;
            }
        }
    }

    private Instruction Resolve(Instruction instruction)
    {
        instruction = instruction with
        {
            Argument = instruction.Jumps ? _labels[instruction.Argument] : instruction.Argument,
            Handler = instruction.Handler < 0 ? -1 : _labels[instruction.Handler],
        };
        if (instruction.Op is not (Op.LoadGlobal or Op.StoreGlobal))
        {
            return instruction;
        }

        var name = new Value(instruction.Argument);
        var loads = instruction.Op == Op.LoadGlobal;
        var variable = _scope.Find((string)_pool[name]);
        var isDefinedOutside = variable < 0 || _scope.IsCaptured(variable);
        if (!loads && routine.Kind != RoutineKind.Module && isDefinedOutside)
        {
            compilation.Reassigned.Add(name);
        }

        if (variable < 0)
        {
            return instruction;
        }

        if (_scope.IsCaptured(variable) || _scope.Cells.Contains(variable))
        {
            return instruction with { Op = loads ? Op.LoadCell : Op.StoreCell, Argument = variable };
        }

        return instruction with { Op = loads ? Op.LoadLocal : Op.StoreLocal, Argument = variable };
    }

    private void Emit(Op op, Value argument, int extra = 0) => Emit(op, argument.Bits, extra);

    private void Emit(Op op, int argument = 0, int extra = 0)
    {
        compilation.Count(_site.At.Line);
        _instructions.Add(new(op, argument, extra, _site.At.Line, _handler));
        _sites.Add(_site);
        _handledErrors.Add(_block?.Error);
    }

    private int NewLabel()
    {
        _labels.Add(-1);
        return _labels.Count - 1;
    }

    private void MarkLabel(int label) => _labels[label] = _instructions.Count;

    /// <summary>
    /// Attributes the following instructions to a node, if it's in the source. Returns the previous node.
    /// </summary>
    private Node Visit(Node node)
    {
        if (_code.Author != Author.Library)
        {
            compilation.Jitter.Record(node, routine.Name);
            compilation.ReadsHandledError |=
                node is Name("exc_info") or MemberAccess(_, "exc_info") or Literal("exc_info");
        }

        var previousSite = _site;
        if (node.At.Line > 0)
        {
            _site = node;
        }

        return previousSite;
    }

    private void Load(string name) => Emit(Op.LoadGlobal, _pool.Text(name));

    private void Store(string name)
    {
        _scope.Bind(name);
        Emit(Op.StoreGlobal, _pool.Text(name));
    }

    /// <summary>Moves the top operand into a new variable.</summary>
    private string StoreTemporary()
    {
        var name = $".{_scope.Variables.Count}";
        Store(name);
        return name;
    }

    /// <summary>An attribute's name: inside <c>class A</c>, <c>__x</c> stands for <c>_A__x</c>.</summary>
    private string Mangle(string name) =>
        name is ['_', '_', .., not '_'] && Class is { } owner ? $"_{owner.Name.TrimStart('_')}{name}" : name;

    private RefusedException Refuse(string message) => new(message, _site.At.Line);
}
