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
            var before = Visit(statement);
            CompileStatement(statement);
            _site = before;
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
            case If(var test, var then, var otherwise): If(test, then, otherwise); break;
            case While loop: While(loop); break;
            case For loop: For(loop); break;
            case Assert(var test, var message): Assert(test, message); break;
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
        var before = Visit(target);
        switch (target)
        {
            case Name(var id): Store(routine.Kind == RoutineKind.Class ? Mangled(id) : id); break;
            case Member(var of, var name): Compile(of); StoreAttribute(name); break;
            case Subscript(var of, var key): Apply(Op.StoreItem, 0, [of, key]); break;
            case Display(DisplayKind.Tuple or DisplayKind.List, var items)
                when items.Count(each => each is Starred) < 2:
                Emit(Op.Unpack, items.Count, items.FindIndex(item => item is Starred));
                items.ForEach(item => Store(item is Starred(var rest) ? rest : item));
                break;
            default: throw Refusal("Only a name, an attribute, or an item can be assigned to.");
        }

        _site = before;
    }

    private void StoreAttribute(string name)
    {
        var mangled = _pool.Text(Mangled(name));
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
            case Member(var of, var name):
                Apply(Op.Copy, 1, [of]);
                Emit(Op.LoadAttribute, _pool.Text(Mangled(name)));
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

    private void Declare(string name, bool isGlobal) => _ = _scope.Declare(name, isGlobal)
        ? 0
        : throw Refusal($"`{name}` is assigned before this line. Declare it at the top of the function.");

    private void If(Expression test, List<Node> then, List<Node> otherwise)
    {
        var (second, end) = (NewLabel(), NewLabel());
        Branch(test, outcome: false, second, TestNarration.AsItIs);
        Compile(then);
        if (otherwise.Count > 0)
        {
            Emit(Op.Jump, end);
        }

        Mark(second);
        Compile(otherwise);
        Mark(end);
    }

    private void While(While loop)
    {
        var (turn, done) = (NewLabel(), NewLabel());
        Mark(turn);
        Branch(loop.Test, outcome: false, done, TestNarration.AsItIs);
        Turns(turn, loop.Body, done, loop.Otherwise);
    }

    private void For(For loop)
    {
        var (turn, done) = (NewLabel(), NewLabel());
        Apply(Op.Iterate, 0, [loop.Items]);
        var iterator = StoreTemporary();
        Mark(turn);
        Load(iterator);
        Emit(Op.Next, done);
        Store(loop.Target);
        Turns(turn, loop.Body, done, loop.Otherwise);
    }

    private void Turns(int turn, List<Node> body, int done, List<Node> otherwise)
    {
        var end = NewLabel();
        Within(new(_block, _handler) { Loop = (turn, end) }, _handler, body);
        Emit(Op.Jump, turn);
        Mark(done);
        Compile(otherwise);
        Mark(end);
    }

    private void Assert(Expression test, Expression message)
    {
        var holds = NewLabel();
        Branch(test, outcome: true, holds, TestNarration.Silently);
        Apply(Op.Fail, 0, [message]);
        Mark(holds);
    }
}
