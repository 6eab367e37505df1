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
        if (Pool.FindDefinition(of) is PythonModule or Unavailable)
        {
            return Push(Modules.Use(of, name));
        }

        if (this.GetFunctionAttribute(of, name) is { IsSet: true } attribute)
        {
            if (!Reads(Value.Unset, name, attribute))
            {
                return false;
            }

            return Push(attribute);
        }

        var self = Heap.GetKind(of) == Kind.Super ? Heap[of, HeapField.Super.Self] : of;
        var owner = this.AsOwner(self);
        if (owner.Author == Author.Check && (isComputed || _code.Author == Author.Learner))
        {
            RequirePublic(owner, this.ToText(name));
        }

        return LoadOwnOrMember(of, self, owner, name);
    }

    /// <summary>Pushes an object's own attribute, or else a member of its class.</summary>
    private bool LoadOwnOrMember(Value of, Value self, Class owner, Value name)
    {
        var own = this.GetOwn(of, name);

        // A lookup through super() starts after the class that it names.
        var skip = self == of ? 0 : Array.IndexOf(owner.Order, Pool[Heap[of, HeapField.Super.Class]]) + 1;
        var value = own.IsSet ? own : Find(owner, name, skip);
        if (!value.IsSet)
        {
            value = this.GetBuiltInAttribute(of, name);
        }

        var isFromClass = value.IsSet && !own.IsSet;
        if (!Reads(isFromClass ? Value.Unset : self, name, value))
        {
            return false;
        }

        if (own.IsSet)
        {
            return Push(own);
        }

        return value.IsSet ? PushMember(value, self, owner) : LoadMissingAttribute(of, owner, name);
    }

    /// <summary>Pushes a class member, bound as appropriate to an instance or to the class.</summary>
    private bool PushMember(Value member, Value self, Class owner)
    {
        if (member == self)
        {
            return Push(member);
        }

        var isOnClass = self == owner.Value;
        return Heap.GetKind(member) switch
        {
            Kind.StaticMethod => Push(Heap[member, HeapField.Wrapper.Function]),
            Kind.ClassMethod => Push(Heap.New(Kind.Method, Heap[member, HeapField.Wrapper.Function], owner.Value)),
            Kind.Instance when this.FindHook(member, "__get__") is { IsSet: true } hook =>
                Call(hook, new(member, [isOnClass ? Value.None : self, owner.Value]), ReturnAction.Push),
            Kind.Property when !isOnClass =>
                Call(Heap[member, HeapField.Property.Getter], new(self, []), ReturnAction.Push),
            _ when !isOnClass && BindsAsMethod(member) => Push(Heap.New(Kind.Method, member, self)),
            _ => Push(member),
        };
    }

    /// <summary>Whether a member receives <c>self</c>. A result of <c>functools.partial</c> doesn't.</summary>
    private bool BindsAsMethod(Value member) => FindFunctionCode(member) is { } code
        ? code is not { Author: Author.Library, Name: "partial" }
        : Pool.FindDefinition(member) is Native { Owner: not null };

    private bool LoadMissingAttribute(Value of, Class owner, Value name)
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

        var primitive = this.Unwrap(of);
        var method = Find(this.GetClass(primitive), name);
        if (method.IsSet && primitive != of)
        {
            return PushMember(method, primitive, this.GetClass(primitive));
        }

        var isUnsupported = Heap.GetKind(of) == Kind.Super
            ? PythonNames.IsAttribute(owner, text)
            : this.Lacks(of, text);
        if (isUnsupported)
        {
            throw new UnsupportedException(UnsupportedMessages.Attribute(owner.Name, text));
        }

        return Unwind(NewMissingAttributeError(owner, text));
    }

    private Value NewMissingAttributeError(Class owner, string name)
    {
        var isExpectedByCheck = owner.Author == Author.Learner && GetAuthor() == Author.Check;
        if (name == "__enter__")
        {
            return this.NewError("TypeError", Pool.Text($"'{owner.Name}' object does not support `with`"));
        }

        var message = $"'{owner.Name}' object has no attribute '{name}'";
        if (isExpectedByCheck)
        {
            message += $". The check expects `{owner.Name}` to have `{name}`, with exactly this name.";
        }

        return this.NewError("AttributeError", Pool.Text(message));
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

        if (of == owner.Value && CanChangeClass(owner))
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

    /// <summary>Only the library can change its own classes, and only while it loads.</summary>
    private bool CanChangeClass(Class owner) =>
        owner.Author != Author.Library || (IsLoading && GetAuthor() == Author.Library);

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

        var oldValue = this.GetFunctionAttribute(of, name).Or(this.GetBuiltInAttribute(of, name));
        if (!Writes(Value.Unset, name, isAgain: oldValue.IsSet))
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
        if (!slots.IsSet)
        {
            return true;
        }

        var slotNames = slots.Tag == Tag.Text ? [slots] : this.Materialize(slots);
        return slotNames.Select(this.ToText)
            .Any(slot => slot == name || slot == "__dict__" || $"_{owner.Name.TrimStart('_')}{slot}" == name);
    }

    private bool StoreOwn(Value of, Class owner, Value name, Value value, bool bypassesHook)
    {
        var hookName = value.IsSet ? Names.SetAttr : Pool.Text("__delattr__");
        if (!bypassesHook)
        {
            var hook = Find(owner, hookName);
            if (hook != GetMember(Types.Object, hookName))
            {
                return Call(hook, new(of, value.IsSet ? [name, value] : [name]), ReturnAction.Drop);
            }
        }

        return StoreWithoutHook(of, owner, name, value);
    }

    private bool StoreWithoutHook(Value of, Class owner, Value name, Value value)
    {
        var own = this.GetOwn(of, name);
        var member = Find(owner, name);
        if (value.IsSet && Heap.GetKind(member) == Kind.Instance
            && this.FindHook(member, "__set__") is { IsSet: true } set)
        {
            return Call(set, new(member, [of, value]), ReturnAction.Drop);
        }

        if (Heap.GetKind(member) == Kind.Property)
        {
            if (Heap[member, HeapField.Property.Setter].IsGiven && value.IsSet)
            {
                return Call(Heap[member, HeapField.Property.Setter], new(of, [value]), ReturnAction.Drop);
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

        if (!value.IsSet && !own.IsSet)
        {
            throw this.Error("AttributeError", this.ToText(name));
        }

        this.SetOwn(of, name, value);
        return HasWritten(of, value);
    }

    private void RequirePublic(Class owner, string name)
    {
        var isPrivate = name.StartsWith('_') && name is not ("__class__" or "__name__" or "__enter__" or "__exit__");
        if (isPrivate && GetAuthor() == Author.Learner)
        {
            throw new RefusedException(
                $"`{name}` is private to the `{owner.Name}` that you're given. Use what the task describes.");
        }
    }
}
