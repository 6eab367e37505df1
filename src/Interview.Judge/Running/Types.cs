using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

/// <summary>The built-in classes.</summary>
internal sealed class Types
{
    private readonly ValuePool _pool;

    public Types(ValuePool pool)
    {
        _pool = pool;
        Object = pool.Define(Class.BuiltIn("object", Kind.Instance, parent: null));
        Int = Add("int");
        Float = Add("float");
        Str = Add("str");
        Tuple = Add("tuple");
        Range = Add("range");
        Bool = pool.Define(Class.BuiltIn("bool", Kind.Immediate, Int));
        List = Add("list", Kind.List);
        Deque = Add("deque", Kind.Deque);
        Dict = Add("dict", Kind.Dict);
        Set = Add("set", Kind.Set);
        FrozenSet = Add("frozenset", Kind.Set);
        Type = Add("type");
        None = Add("NoneType");
        Function = Add("function");
        Module = Add("module");
        View = Add("dict_view");
        Iterator = Add("iterator");
        Generator = Add("generator");
        Slice = Add("slice");
        Property = Add("property");
    }

    public Class Object { get; }

    public Class Int { get; }

    public Class Bool { get; }

    public Class Float { get; }

    public Class Str { get; }

    public Class Tuple { get; }

    public Class Range { get; }

    public Class List { get; }

    public Class Deque { get; }

    public Class Dict { get; }

    public Class Set { get; }

    public Class FrozenSet { get; }

    public Class Type { get; }

    public Class None { get; }

    public Class Function { get; }

    public Class Module { get; }

    public Class View { get; }

    public Class Iterator { get; }

    public Class Generator { get; }

    public Class Slice { get; }

    public Class Property { get; }

    private Class Add(string name, Kind layout = Kind.Immediate) => _pool.Define(Class.BuiltIn(name, layout, Object));
}
