using System.Numerics;
using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Compiling;

// Expressions: each leaves one operand.
internal sealed partial class Compiler
{
    private void Compile(Expression expression)
    {
        var previousSite = Visit(expression);
        switch (expression)
        {
            case Literal(var value): Emit(Op.Constant, Constant(value)); break;
            case Name(var id): Load(routine.Kind == RoutineKind.Class ? Mangle(id) : id); break;
            case Intrinsic(var id): Emit(Op.LoadIntrinsic, _pool.Text(id)); break;
            case Display display: Build(display); break;
            case MemberAccess(var of, var name): Apply(Op.LoadAttribute, _pool.Text(Mangle(name)).Bits, [of]); break;
            case Subscript(var of, var key): Apply(Op.LoadItem, 0, [of, key]); break;
            case Binary(var op, var left, var right): Apply(Op.Binary, (int)op, [left, right]); break;
            case Call call: CompileCall(call); break;
            default: CompileWithFlow(expression); break;
        }

        _site = previousSite;
    }

    /// <summary>Compiles an expression that branches, binds a name, or opens a scope.</summary>
    private void CompileWithFlow(Expression expression)
    {
        switch (expression)
        {
            case Not(var operand):
                CompileConditional(operand, new Literal(false), new Literal(true), TestNarration.Silently);
                break;
            case Conditional(var test, var then, var otherwise):
                CompileConditional(test, then, otherwise, TestNarration.AsItIs);
                break;
            case Logical logical: ShortCircuit(logical); break;
            case Chain chain: Compare(chain); break;
            case Walrus walrus: CompileWalrus(walrus); break;
            case Yield(var value): CompileYield(value); break;
            case Routine inner: MakeFunction(inner); break;
            default: throw Refuse("A `*` can only unpack items into a list, a tuple, a set, or a call.");
        }
    }

    private Value Constant(object? literal) => literal switch
    {
        bool truth => truth,
        BigInteger whole => _pool.Int(whole),
        double real => _pool.Float(real),
        string text => _pool.Text(text),
        _ => Value.None,
    };

    /// <summary>Compiles the operands, and then emits an instruction with the given argument.</summary>
    private void Apply(Op op, int argument, List<Expression> operands, int extra = 0)
    {
        operands.ForEach(Compile);
        Emit(op, argument, extra);
    }

    private void Build(Display display)
    {
        var canUnpack = display.Kind is DisplayKind.Tuple or DisplayKind.List or DisplayKind.Set;
        if (!canUnpack || !display.Items.Exists(item => item is Starred))
        {
            Apply(Op.Build, (int)display.Kind, display.Items, display.Items.Count);
            return;
        }

        Compile(new Intrinsic(display.Kind.ToString().ToLowerInvariant()));
        Emit(Op.Build, (int)DisplayKind.Tuple);
        foreach (var item in display.Items)
        {
            Expression tuple = item is Starred(var items)
                ? new Call(new Intrinsic("tuple"), [items], [])
                : new Display(DisplayKind.Tuple, [item]);
            Apply(Op.Binary, (int)Operator.Add, [tuple]);
        }

        Emit(Op.Call, 1);
    }

    private void CompileCall(Call call)
    {
        if (call is (Name("possible") or MemberAccess(_, "possible"), [Literal(string text), ..], _))
        {
            compilation.Possibilities.Add(text);
        }

        // The library invokes these instructions through intrinsics that look like function calls.
        var intrinsicName = call.Function switch
        {
            Intrinsic(var id) => id,
            Name(var id) when _code.Author == Author.Library => id,
            _ => "",
        };
        switch (intrinsicName)
        {
            case "vm_apply": Apply(Op.Apply, 0, call.Arguments); return;
            case "vm_get": Apply(Op.LoadAttribute, 0, call.Arguments); return;
            case "vm_set" or "vm_put": SetComputed(call.Arguments, bypassesHook: intrinsicName == "vm_put"); return;
        }

        var isSuperWithoutArguments = call is (Name("super"), [], _);
        if (isSuperWithoutArguments && Class is { } owner && routine.Parameters is [var self, ..])
        {
            Compile(new Intrinsic("vm_super"));
            Emit(Op.Constant, owner.Value);
            Apply(Op.Call, 2, [new Name(self.Name)]);
            return;
        }

        Compile(call.Function);
        call.Arguments.ForEach(Compile);
        Emit(Op.Call, call.Arguments.Count, AddKeywords(call.Keywords));
    }

    /// <summary>Adds a call's keywords to the code, and returns their index. Calls without any share index 0.</summary>
    private int AddKeywords(List<string> keywords)
    {
        if (keywords.Count == 0)
        {
            return 0;
        }

        _code.Keywords.Add([.. keywords.Select(_pool.Text)]);
        return _code.Keywords.Count - 1;
    }

    /// <summary>Sets the attribute with a computed name; without a value, deletes it.</summary>
    private void SetComputed(List<Expression> arguments, bool bypassesHook)
    {
        if (arguments is [_, _, var value])
        {
            Compile(value);
        }
        else
        {
            Emit(Op.Constant, Value.Unset);
        }

        Apply(Op.StoreAttribute, 0, arguments[..2], bypassesHook ? 1 : 0);
        Emit(Op.Constant, Value.None);
    }

    /// <summary>Emits a jump that's taken if a test has the given outcome. No value is tested twice.</summary>
    private void EmitBranch(Expression test, bool outcome, int label, TestNarration narration)
    {
        var previousSite = narration == TestNarration.Negated ? _site : Visit(test);
        if (test is Not(var operand))
        {
            var isSimple = narration == TestNarration.AsItIs && operand is not (Not or Logical);
            EmitBranch(operand, !outcome, label, isSimple ? TestNarration.Negated : narration);
        }
        else if (test is Logical(var isOr, var left, var right))
        {
            var after = NewLabel();

            // The left operand alone decides an "or" if it's true, and an "and" if it's false.
            EmitBranch(left, outcome: isOr, isOr == outcome ? label : after, narration);
            EmitBranch(right, outcome, label, narration);
            MarkLabel(after);
        }
        else
        {
            var testNarration = test is Literal ? TestNarration.Silently : narration;
            Apply(outcome ? Op.JumpIfTrue : Op.JumpIfFalse, label, [test], (int)testNarration);
        }

        _site = previousSite;
    }

    private void CompileConditional(Expression test, Expression then, Expression otherwise, TestNarration narration)
    {
        var elseLabel = NewLabel();
        var end = NewLabel();
        EmitBranch(test, outcome: false, elseLabel, narration);
        Apply(Op.Jump, end, [then]);
        MarkLabel(elseLabel);
        Compile(otherwise);
        MarkLabel(end);
    }

    private void ShortCircuit(Logical logical)
    {
        var end = NewLabel();
        Apply(Op.Copy, 1, [logical.Left]);
        Emit(logical.IsOr ? Op.JumpIfTrue : Op.JumpIfFalse, end);
        Emit(Op.Pop);
        Compile(logical.Right);
        MarkLabel(end);
    }

    private void Compare(Chain chain)
    {
        var failed = NewLabel();
        var end = NewLabel();
        Compile(chain.First);
        foreach (var (op, operand) in chain.Links[..^1])
        {
            Apply(Op.Copy, 1, [operand]);
            Emit(Op.Sink, 3);
            Emit(Op.Binary, (int)op);
            Emit(Op.JumpIfFalse, failed);
        }

        Apply(Op.Binary, (int)chain.Links[^1].Operator, [chain.Links[^1].Operand]);
        Emit(Op.Jump, end);
        MarkLabel(failed);
        Emit(Op.Pop);
        Emit(Op.Constant, Value.False);
        MarkLabel(end);
    }

    private void CompileWalrus(Walrus walrus)
    {
        _scope.BindOutside(walrus.Target.Id);
        Apply(Op.Copy, 1, [walrus.Value]);
        Store(walrus.Target.Id);
    }

    private void CompileYield(Expression value)
    {
        if (routine.Kind is not (RoutineKind.Function or RoutineKind.Comprehension))
        {
            throw Refuse("`yield` only works inside a function.");
        }

        _code.IsGenerator = true;
        Apply(Op.Yield, 0, [value]);
    }

    private void MakeFunction(Routine inner)
    {
        var code = new Compiler(compilation, inner, this).Compile();
        foreach (var (index, parameter) in inner.Parameters.Index())
        {
            if (parameter.Default is Literal(var value))
            {
                code.Defaults[index] = Constant(value);
            }
            else if (parameter.Default is { } computed)
            {
                code.Computed.Add(index);
                Compile(computed);
            }
        }

        Emit(Op.MakeFunction, code.Value, code.Computed.Count);
    }
}
