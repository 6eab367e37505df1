using Interview.Judge.Reading;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

// Reading and writing attributes, and keeping judged code out of the check's objects.
internal sealed partial class Machine
{
    /// <summary>Who acts: the running code, or for the library, whoever called it.</summary>
    public Author Actor() =>
        Calls().Select(call => call.Code.Author).FirstOrDefault(
            author => author != Author.Library, IsLoading ? Author.Library : Author.Learner);

    private bool LoadAttribute(Value name)
    {
        var isComputed = !name.IsSet;
        name = isComputed ? Pool.Text(this.TextOf(Pop())) : name;
        var of = Pop();
        if (Pool.DefinitionOf(of) is Module or Unavailable)
        {
            return Push(Modules.Use(of, name));
        }

        var self = Heap.KindOf(of) == Kind.Super ? Heap[of, 1] : of;
        var owner = this.AsOwner(self);
        if (owner.Author == Author.Check && (isComputed || _code.Author == Author.Learner))
        {
            RequirePublic(owner, this.TextOf(name));
        }

        var own = this.Own(of, name);
        var skip = self == of ? 0 : Array.IndexOf(owner.Order, Pool[Heap[of, 0]]) + 1;
        var value = own.IsSet ? own : Find(owner, name, skip);
        value = value.IsSet ? value : this.BuiltInAttribute(of, name);
        if (!Reads(own.IsSet || !value.IsSet ? self : Value.Unset, name, value))
        {
            return false;
        }

        return own.IsSet ? Push(own) : value.IsSet ? PushMember(value, self, owner) : Miss(of, owner, name);
    }

    /// <summary>Pushes what a member of a class means for an object, or for the class itself.</summary>
    private bool PushMember(Value member, Value self, Class owner) => Heap.KindOf(member) switch
    {
        Kind.StaticMethod => Push(Heap[member, 0]),
        Kind.ClassMethod => Push(Heap.New(Kind.Method, Heap[member, 0], owner.Value)),
        Kind.Instance when this.Hook(member, "__get__") is { IsSet: true } hook =>
            Call(hook, new(member, [self == owner.Value ? Value.None : self, owner.Value]), Then.Push),
        _ when self == owner.Value => Push(member),
        Kind.Property => Call(Heap[member, 0], new(self, []), Then.Push),
        _ => Push(CodeOfFunction(member) is not null || Pool.DefinitionOf(member) is Native { Owner: not null }
            ? Heap.New(Kind.Method, member, self)
            : member),
    };

    private bool Miss(Value of, Class owner, Value name)
    {
        if (this.Hook(of, "__getattr__") is { IsSet: true } hook)
        {
            return Call(hook, new(of, [name]), Then.Push);
        }

        var text = this.TextOf(name);
        var isLibrary = owner.Author == Author.Library || text is "__dict__" or "__mro__" or "__context__";
        return _code.Author != Author.Library && isLibrary && Lacking.Attribute(owner.Name, text) is { } reason
            ? throw new UnsupportedException(reason)
            : Unwind(text == "__enter__"
                ? this.NewError("TypeError", Pool.Text($"'{owner.Name}' object does not support `with`"))
                : this.NewError("AttributeError", Pool.Text($"'{owner.Name}' object has no attribute '{text}'")));
    }

    private bool StoreAttribute(Value name, bool bypassesHook)
    {
        var isComputed = !name.IsSet;
        name = isComputed ? Pool.Text(this.TextOf(Pop())) : name;
        var (of, value) = (Pop(), Pop());
        var owner = this.AsOwner(of);
        if (owner.Author == Author.Check && (isComputed ? Actor() : _code.Author) == Author.Learner)
        {
            throw new RefusedException($"Your code can't set attributes on the `{owner.Name}` that it's given. "
                + "Use its methods, and keep your own data in your own objects.");
        }

        if (of == owner.Value && (owner.Author != Author.Library || (IsLoading && Actor() == Author.Library)))
        {
            return StoreMember(owner, name, value);
        }

        if (of == owner.Value && this.Hook(of, "__setattr__") is { IsSet: true } hook)
        {
            return Call(hook, new(of, []), Then.Drop);
        }

        if (!this.HasAttributes(of) || owner.Body is null)
        {
            throw of.Tag == Tag.Definition || Heap.KindOf(of) == Kind.Function
                ? new RefusedException("The judge can't set attributes on functions, modules, or library classes. "
                    + "Keep the value in a variable or an object of your own.")
                : this.Error("AttributeError", $"'{owner.Name}' object has no attribute '{this.TextOf(name)}'");
        }

        return StoreOwn(of, owner, name, value, bypassesHook);
    }

    private bool StoreOwn(Value of, Class owner, Value name, Value value, bool bypassesHook)
    {
        if (!bypassesHook && value.IsSet && Find(owner, Names.SetAttr) is var hook
            && hook != MemberOf(Types.Object, Names.SetAttr))
        {
            return Call(hook, new(of, [name, value]), Then.Drop);
        }

        var (own, member) = (this.Own(of, name), Find(owner, name));
        if (value.IsSet && Heap.KindOf(member) == Kind.Instance && this.Hook(member, "__set__") is { IsSet: true } set)
        {
            return Call(set, new(member, [of, value]), Then.Drop);
        }

        if (Heap.KindOf(member) == Kind.Property)
        {
            return Heap[member, 1].IsGiven && value.IsSet
                ? Call(Heap[member, 1], new(of, [value]), Then.Drop)
                : throw this.Error("AttributeError", $"property '{this.TextOf(name)}' has no setter");
        }

        if (!Writes(of, name, isAgain: own.IsSet || member.IsSet))
        {
            return false;
        }

        this.SetOwn(of, name, value.IsSet || own.IsSet ? value : throw this.Error("AttributeError", this.TextOf(name)));
        return HasWritten(of, value);
    }

    private void RequirePublic(Class owner, string name)
    {
        if (name is ['_', ..] and not ("__class__" or "__name__" or "__enter__" or "__exit__")
            && Actor() == Author.Learner)
        {
            throw new RefusedException(
                $"`{name}` is private to the `{owner.Name}` that you're given. Use what the task describes.");
        }
    }
}
