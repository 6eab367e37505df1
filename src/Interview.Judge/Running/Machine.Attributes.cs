using Interview.Judge.Reading;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

// Reading and writing attributes, and keeping judged code out of the check's objects.
internal sealed partial class Machine
{
    /// <summary>Returns the author of the running code, or of its caller if it's library code.</summary>
    public Author GetAuthor() =>
        GetCallStack().Select(call => call.Code.Author).FirstOrDefault(
            author => author != Author.Library, IsLoading ? Author.Library : Author.Learner);

    private bool LoadAttribute(Value name)
    {
        var isComputed = !name.IsSet;
        if (isComputed)
        {
            name = Pool.Text(this.ToText(Pop()));
        }

        var of = Pop();
        if (Pool.FindDefinition(of) is Module or Unavailable)
        {
            return Push(Modules.Use(of, name));
        }

        if (this.GetFunctionAttribute(of, name) is { IsSet: true } attribute)
        {
            return Reads(Value.Unset, name, attribute) && Push(attribute);
        }

        var self = Heap.GetKind(of) == Kind.Super ? Heap[of, 1] : of;
        var owner = this.AsOwner(self);
        if (owner.Author == Author.Check && (isComputed || _code.Author == Author.Learner))
        {
            RequirePublic(owner, this.ToText(name));
        }

        var own = this.GetOwn(of, name);
        var skip = self == of ? 0 : Array.IndexOf(owner.Order, Pool[Heap[of, 0]]) + 1;
        var value = own.IsSet ? own : Find(owner, name, skip);
        if (!value.IsSet)
        {
            value = this.GetBuiltInAttribute(of, name);
        }

        if (!Reads(own.IsSet || !value.IsSet ? self : Value.Unset, name, value))
        {
            return false;
        }

        if (own.IsSet)
        {
            return Push(own);
        }

        return value.IsSet ? PushMember(value, self, owner) : Miss(of, owner, name);
    }

    /// <summary>Pushes a class member, bound as appropriate to an instance or to the class.</summary>
    private bool PushMember(Value member, Value self, Class owner) => Heap.GetKind(member) switch
    {
        _ when member == self => Push(member),
        Kind.StaticMethod => Push(Heap[member, 0]),
        Kind.ClassMethod => Push(Heap.New(Kind.Method, Heap[member, 0], owner.Value)),
        Kind.Instance when this.FindHook(member, "__get__") is { IsSet: true } hook =>
            Call(hook, new(member, [self == owner.Value ? Value.None : self, owner.Value]), ReturnAction.Push),
        _ when self == owner.Value => Push(member),
        Kind.Property => Call(Heap[member, 0], new(self, []), ReturnAction.Push),
        _ => Push(BindsAsMethod(member) ? Heap.New(Kind.Method, member, self) : member),
    };

    private bool BindsAsMethod(Value member) => FindFunctionCode(member) is { } code
        ? code is not { Author: Author.Library, Name: "partial" }
        : Pool.FindDefinition(member) is Native { Owner: not null };

    private bool Miss(Value of, Class owner, Value name)
    {
        var text = this.ToText(name);
        if (text == "__dict__" && owner.Author == Author.Learner && this.HasAttributes(of))
        {
            return Call(Modules.GetIntrinsic(Pool.Text("vars")), new(of, []), ReturnAction.Push);
        }

        if (this.FindHook(of, "__getattr__") is { IsSet: true } hook)
        {
            return Call(hook, new(of, [name]), ReturnAction.Push);
        }

        if (this.Unwrap(of) is var primitive && Find(this.GetClass(primitive), name) is { IsSet: true } method
            && primitive != of)
        {
            return PushMember(method, primitive, this.GetClass(primitive));
        }

        if (Heap.GetKind(of) == Kind.Super ? PythonNames.IsAttribute(owner, text) : this.Lacks(of, text))
        {
            throw new UnsupportedException(UnsupportedMessages.Attribute(owner.Name, text));
        }

        var hint = owner.Author == Author.Learner && GetAuthor() == Author.Check
            ? $". The check expects `{owner.Name}` to have `{text}`, with exactly this name."
            : "";
        return Unwind(text == "__enter__"
            ? this.NewError("TypeError", Pool.Text($"'{owner.Name}' object does not support `with`"))
            : this.NewError("AttributeError", Pool.Text($"'{owner.Name}' object has no attribute '{text}'{hint}")));
    }

    private bool StoreAttribute(Value name, bool bypassesHook)
    {
        var isComputed = !name.IsSet;
        if (isComputed)
        {
            name = Pool.Text(this.ToText(Pop()));
        }

        var of = Pop();
        var value = Pop();
        var owner = this.AsOwner(of);
        if (owner.Author == Author.Check && (isComputed ? GetAuthor() : _code.Author) == Author.Learner)
        {
            throw new RefusedException($"Your code can't set attributes on the `{owner.Name}` that it's given. "
                + "Use its methods, and keep your own data in your own objects.");
        }

        if (of == owner.Value && (owner.Author != Author.Library || (IsLoading && GetAuthor() == Author.Library)))
        {
            return StoreMember(owner, name, value);
        }

        if (of == owner.Value && this.FindHook(of, "__setattr__") is { IsSet: true } hook)
        {
            return Call(hook, new(of, []), ReturnAction.Drop);
        }

        if (of.Tag == Tag.Definition || Heap.GetKind(of) == Kind.Function)
        {
            return StoreOnDefinition(of, name, value);
        }

        if (this.HasAttributes(of) && owner.Body is not null)
        {
            return StoreOwn(of, owner, name, value, bypassesHook);
        }

        throw NoAttribute(owner, name);
    }

    private bool StoreOnDefinition(Value of, Value name, Value value)
    {
        this.RequireAvailable(of);
        if (FindFunctionCode(of) is null)
        {
            const string Reason = "The judge can't set attributes on modules or library classes. "
                + "Keep the value in a variable or an object of your own.";
            var isMeantToBeSet = this.ToText(name) is "excepthook" or "stdout" or "stderr";
            throw isMeantToBeSet ? new UnsupportedException(Reason) : new RefusedException(Reason);
        }

        var old = this.GetFunctionAttribute(of, name).Or(this.GetBuiltInAttribute(of, name));
        if (!Writes(Value.Unset, name, isAgain: old.IsSet))
        {
            return false;
        }

        this.SetFunctionAttribute(of, name, value);
        return HasWritten(Value.Unset, value);
    }

    private PythonException NoAttribute(Class owner, Value name) =>
        this.Error("AttributeError", $"'{owner.Name}' object has no attribute '{this.ToText(name)}'");

    /// <summary>Whether instances can have an attribute. Locks and classes with <c>__slots__</c> limit that.</summary>
    private bool Allows(Class owner, Value name)
    {
        if (owner.Author != Author.Learner)
        {
            return _code.Author != Author.Learner || !this.FindHook(owner.Value, "__native__").IsSet;
        }

        return Array.Exists(owner.Order, ancestor => ancestor.Body is not null && HasSlot(ancestor, this.ToText(name)));
    }

    private bool HasSlot(Class owner, string name)
    {
        var slots = GetMember(owner, Pool.Text("__slots__"));
        return !slots.IsSet || (slots.Tag == Tag.Text ? [slots] : this.Materialize(slots)).Select(this.ToText)
            .Any(slot => slot == name || slot == "__dict__" || $"_{owner.Name.TrimStart('_')}{slot}" == name);
    }

    private bool StoreOwn(Value of, Class owner, Value name, Value value, bool bypassesHook)
    {
        var hookName = value.IsSet ? Names.SetAttr : Pool.Text("__delattr__");
        if (!bypassesHook && Find(owner, hookName) is var hook && hook != GetMember(Types.Object, hookName))
        {
            return Call(hook, new(of, value.IsSet ? [name, value] : [name]), ReturnAction.Drop);
        }

        var own = this.GetOwn(of, name);
        var member = Find(owner, name);
        if (value.IsSet && Heap.GetKind(member) == Kind.Instance
            && this.FindHook(member, "__set__") is { IsSet: true } set)
        {
            return Call(set, new(member, [of, value]), ReturnAction.Drop);
        }

        if (Heap.GetKind(member) == Kind.Property)
        {
            if (Heap[member, 1].IsGiven && value.IsSet)
            {
                return Call(Heap[member, 1], new(of, [value]), ReturnAction.Drop);
            }

            throw this.Error("AttributeError", $"property '{this.ToText(name)}' has no setter");
        }

        if (!own.IsSet && !Allows(owner, name))
        {
            throw NoAttribute(owner, name);
        }

        if (!Writes(of, name, isAgain: own.IsSet || member.IsSet))
        {
            return false;
        }

        this.SetOwn(of, name, value.IsSet || own.IsSet ? value : throw this.Error("AttributeError", this.ToText(name)));
        return HasWritten(of, value);
    }

    private void RequirePublic(Class owner, string name)
    {
        if (name is ['_', ..] and not ("__class__" or "__name__" or "__enter__" or "__exit__")
            && GetAuthor() == Author.Learner)
        {
            throw new RefusedException(
                $"`{name}` is private to the `{owner.Name}` that you're given. Use what the task describes.");
        }
    }
}
