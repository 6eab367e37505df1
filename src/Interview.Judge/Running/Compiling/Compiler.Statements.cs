using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Compiling;

// Assignments, branches, and loops.
internal sealed partial class Compiler
{
    private void Compile(List<Node> statements)
    {
        foreach (var statement in statements)
        {
            var previousSite = Visit(statement);
            CompileStatement(statement);
            _site = previousSite;
        }
    }

    private void CompileStatement(Node statement)
    {
        switch (statement)
        {
            case Literal or Annotated: break;
            case Expression expression: Apply(Op.Pop, 0, [expression]); break;
            case Assign(var targets, var value): Assign(targets, value); break;
            case AugmentedAssign(var target, var op, var value): Augment(target, op, value); break;
            case Delete(var target): Delete(target); break;
            case Declare(var name, var isGlobal): Declare(name, isGlobal); break;
            case If(var test, var then, var otherwise): CompileIf(test, then, otherwise); break;
            case While loop: CompileWhile(loop); break;
            case For loop: CompileFor(loop); break;
            case Assert(var test, var message): CompileAssert(test, message); break;
            default: CompileExit(statement); break;
        }
    }

    private void Assign(List<Expression> targets, Expression value)
    {
        Compile(value);
        foreach (var target in targets[..^1])
        {
            Emit(Op.Copy, 1);
            Store(target);
        }

        Store(targets[^1]);
    }

    private void Store(Expression target)
    {
        var previousSite = Visit(target);
        switch (target)
        {
            case Name(var id): Store(routine.Kind == RoutineKind.Class ? Mangle(id) : id); break;
            case MemberAccess(var of, var name): Compile(of); StoreAttribute(name); break;
            case Subscript(var of, var key): Apply(Op.StoreItem, 0, [of, key]); break;
            case Display(DisplayKind.Tuple or DisplayKind.List, var items)
                when items.Count(each => each is Starred) < 2:
                Emit(Op.Unpack, items.Count, items.FindIndex(item => item is Starred));
                items.ForEach(item => Store(item is Starred(var rest) ? rest : item));
                break;
            default: throw Refuse("Only a name, an attribute, or an item can be assigned to.");
        }

        _site = previousSite;
    }

    private void StoreAttribute(string name)
    {
        var mangled = _pool.Text(Mangle(name));
        if (routine.Name is not ("__init__" or "__post_init__"))
        {
            compilation.Reassigned.Add(mangled);
        }

        Emit(Op.StoreAttribute, mangled);
    }

    private void Augment(Expression target, Operator op, Expression value)
    {
        Visit(target);
        switch (target)
        {
            case MemberAccess(var of, var name):
                Apply(Op.Copy, 1, [of]);
                Emit(Op.LoadAttribute, _pool.Text(Mangle(name)));
                Apply(Op.Binary, (int)op, [value], extra: 1);
                Emit(Op.Sink, 2);
                StoreAttribute(name);
                break;
            case Subscript(var of, var key):
                Apply(Op.Copy, 2, [of, key]);
                Emit(Op.Copy, 2);
                Emit(Op.LoadItem);
                Apply(Op.Binary, (int)op, [value], extra: 1);
                Emit(Op.Sink, 3);
                Emit(Op.StoreItem);
                break;
            default:
                Apply(Op.Binary, (int)op, [target, value], extra: 1);

                // Only a name is a valid target here. Store refuses a literal, which reports any other target.
                Store(target is Name ? target : new Literal(null));
                break;
        }
    }

    private void Delete(Expression target)
    {
        if (target is Display(DisplayKind.Tuple or DisplayKind.List, var targets))
        {
            targets.ForEach(Delete);
            return;
        }

        Emit(Op.Constant, Value.Unset);
        Store(target);
    }

    private void Declare(string name, bool isGlobal)
    {
        var isBeforeAssignment = _scope.Declare(name, isGlobal);
        if (!isBeforeAssignment)
        {
            throw Refuse($"`{name}` is assigned before this line. Declare it at the top of the function.");
        }
    }

    private void CompileIf(Expression test, List<Node> then, List<Node> otherwise)
    {
        var elseLabel = NewLabel();
        var end = NewLabel();
        EmitBranch(test, outcome: false, elseLabel, TestNarration.AsItIs);
        Compile(then);
        if (otherwise.Count > 0)
        {
            Emit(Op.Jump, end);
        }

        MarkLabel(elseLabel);
        Compile(otherwise);
        MarkLabel(end);
    }

    private void CompileWhile(While loop)
    {
        var loopStart = NewLabel();
        var done = NewLabel();
        MarkLabel(loopStart);
        EmitBranch(loop.Test, outcome: false, done, TestNarration.AsItIs);
        CompileLoop(loopStart, loop.Body, done, loop.Otherwise);
    }

    private void CompileFor(For loop)
    {
        var loopStart = NewLabel();
        var done = NewLabel();
        Apply(Op.Iterate, 0, [loop.Items]);
        var iterator = StoreTemporary();
        MarkLabel(loopStart);
        Load(iterator);
        Emit(Op.Next, done);
        Store(loop.Target);
        CompileLoop(loopStart, loop.Body, done, loop.Otherwise);
    }

    private void CompileLoop(int loopStart, List<Node> body, int done, List<Node> otherwise)
    {
        var end = NewLabel();
        CompileWithin(new(_block, _handler) { Loop = (loopStart, end) }, _handler, body);
        Emit(Op.Jump, loopStart);
        MarkLabel(done);
        Compile(otherwise);
        MarkLabel(end);
    }

    private void CompileAssert(Expression test, Expression message)
    {
        var holds = NewLabel();
        EmitBranch(test, outcome: true, holds, TestNarration.Silently);
        Apply(Op.Fail, 0, [message]);
        MarkLabel(holds);
    }
}
