using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Compiling;

// Exception handling, and cleanup on exit from a block.
internal sealed partial class Compiler
{
    private Block? _block;

    private void CompileExit(Node statement)
    {
        switch (statement)
        {
            case Break or Continue: LeaveIteration(statement is Break); break;
            case Return(var value): CompileReturn(value); break;
            case Raise(var error): CompileRaise(error); break;
            case With with: CompileWith(with); break;
            case TryExcept attempt: TryExcept(attempt); break;
            case TryFinally(var body, var cleanup): TryFinally(body, cleanup); break;
        }
    }

    private void CompileWithin(Block block, int handler, List<Node> body)
    {
        _block = block;
        _handler = handler;
        Compile(body);
        _block = block.Outer;
        _handler = block.Handler;
    }

    /// <summary>
    /// Emits each enclosing block's cleanup up to the target block, and then the exit. Fails if there's no target.
    /// </summary>
    private void Leave(Func<Block?, bool> isTarget, Action<Block?> exit)
    {
        var block = _block;
        var handler = _handler;
        while (!isTarget(_block))
        {
            var exited = _block ?? throw Refuse("`break` and `continue` only work inside a loop.");
            _block = exited.Outer;
            _handler = exited.Handler;
            exited.Cleanup?.Invoke();
        }

        exit(_block);
        _block = block;
        _handler = handler;
    }

    private void LeaveIteration(bool endsLoop) => Leave(
        block => block?.Loop is not null,
        block => Emit(Op.Jump, endsLoop ? block!.Loop!.Value.End : block!.Loop!.Value.Turn));

    private void CompileReturn(Expression value)
    {
        if (routine.Kind is not (RoutineKind.Function or RoutineKind.Comprehension))
        {
            throw Refuse("`return` only works inside a function. Check the indentation.");
        }

        Compile(value);
        if (_block is null)
        {
            Emit(Op.Return);
            return;
        }

        var result = StoreTemporary();
        Leave(block => block is null, _ => Apply(Op.Return, 0, [new Name(result)]));
    }

    private void CompileRaise(Expression? error)
    {
        if (error is null && _block?.Error is { } handled)
        {
            error = new Name(handled);
        }

        if (error is null)
        {
            compilation.ReadsHandledError = true;
            error = new Call(new Intrinsic("_active_error"), [], []);
        }

        Apply(Op.Raise, 0, [error]);
    }

    private void TryExcept(TryExcept attempt)
    {
        var failed = NewLabel();
        var end = NewLabel();
        CompileWithin(new(_block, _handler), failed, attempt.Body);
        Compile(attempt.Otherwise);
        Emit(Op.Jump, end);
        MarkLabel(failed);
        var error = new Name(StoreTemporary());
        foreach (var handler in attempt.Handlers)
        {
            var next = NewLabel();
            Visit(handler);
            if (handler.Class is { } caught)
            {
                Apply(Op.Matches, 0, [error, caught]);
                Emit(Op.JumpIfFalse, next);
            }

            CompileWithin(new(_block, _handler) { Error = error.Id }, _handler, BuildHandlerBody(handler, error));
            Emit(Op.Jump, end);
            MarkLabel(next);
        }

        Apply(Op.Raise, 0, [error]);
        MarkLabel(end);
    }

    /// <summary>Returns a handler's body, preceded by the assignment of the exception to its <c>as</c> name.</summary>
    /// <remarks>Python deletes the name afterward. That can add a step, so it's done only in the judged code.</remarks>
    private List<Node> BuildHandlerBody(Handler handler, Name error)
    {
        if (handler.Target is not { } target)
        {
            return handler.Body;
        }

        var bind = new Assign([target], error);
        if (_code.Author == Author.Learner)
        {
            return [bind, new TryFinally(handler.Body, [new Delete(target)])];
        }

        return [bind, .. handler.Body];
    }

    private void TryFinally(List<Node> body, List<Node> cleanup) => Guard(body, () => Compile(cleanup), error =>
    {
        CompileWithin(new(_block, _handler) { Error = error.Id }, _handler, cleanup);
        Apply(Op.Raise, 0, [error]);
    });

    private void CompileWith(With with)
    {
        Compile(with.Manager);
        var manager = new Name(StoreTemporary());
        Call Method(string name, params List<Expression> arguments) =>
            new(new MemberAccess(manager, name), arguments, []);
        Compile([with.Target is { } target ? new Assign([target], Method("__enter__")) : Method("__enter__")]);
        var none = new Literal(null);
        Guard(with.Body, () => Compile([Method("__exit__", none, none, none)]), error =>
        {
            var swallowed = NewLabel();
            var type = new Call(new Intrinsic("type"), [error], []);
            var exit = Method("__exit__", type, error, new Intrinsic("_Traceback"));
            EmitBranch(exit, outcome: true, swallowed, TestNarration.Silently);
            Apply(Op.Raise, 0, [error]);
            MarkLabel(swallowed);
        });
    }

    /// <summary>Compiles a body with cleanup code for each normal exit, and recovery code for exceptions.</summary>
    private void Guard(List<Node> body, Action cleanup, Action<Name> recover)
    {
        var failed = NewLabel();
        var end = NewLabel();
        var site = _site;
        void CleanUpHere()
        {
            var previousSite = Visit(site);
            cleanup();
            _site = previousSite;
        }

        CompileWithin(new(_block, _handler) { Cleanup = CleanUpHere }, failed, body);
        cleanup();
        Emit(Op.Jump, end);
        MarkLabel(failed);
        recover(new Name(StoreTemporary()));
        MarkLabel(end);
    }

    /// <summary>A block that is being compiled, and the handler of exceptions outside it.</summary>
    private sealed record Block(Block? Outer, int Handler)
    {
        public (int Turn, int End)? Loop { get; init; }

        public Action? Cleanup { get; init; }

        /// <summary>The variable with the exception that it or an outer block handles.</summary>
        public string? Error { get; init; } = Outer?.Error;
    }
}
