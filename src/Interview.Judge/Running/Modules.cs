using System.Collections.Concurrent;
using System.Collections.Immutable;
using Interview.Judge.Reading;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

/// <summary>Loads modules and resolves their global names and imports.</summary>
internal sealed class Modules
{
    /// <summary>The library modules that are always loaded, in dependency order.</summary>
    private static readonly ImmutableArray<string> AlwaysLoaded =
        ["builtins", "collections", "heapq", "typing", "time", "threading", "queue", "interview"];

    /// <summary>The library modules that are loaded only if a program mentions them.</summary>
    private static readonly ImmutableArray<string> OnDemand =
    [
        "abc", "bisect", "concurrent.futures", "contextlib", "copy", "dataclasses", "datetime", "enum", "functools",
        "hashlib", "itertools", "json", "logging", "math", "operator", "random", "secrets", "sys", "traceback", "types",
        "warnings", "fractions", "os", "socket", "string", "urllib.parse", "uuid", "linearizability",
    ];

    private static readonly ConcurrentDictionary<string, Routine> Parsed = new(StringComparer.Ordinal);

    /// <summary>The modules whose names people use without importing them, as some practice sites allow.</summary>
    private static readonly ImmutableArray<string> Implied = ["threading", "collections", "queue", "heapq", "typing"];

    private readonly Machine _machine;
    private readonly SortedSet<string> _starImports = [with(StringComparer.Ordinal)];
    private readonly HashSet<string> _loaded = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, PythonModule> _library = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, Unavailable> _unavailable = [with(StringComparer.Ordinal)];

    public Modules(Machine machine)
    {
        _machine = machine;
        foreach (var name in AlwaysLoaded.Concat(OnDemand).Concat(["concurrent", "collections.abc", "urllib"]))
        {
            _library[name] = machine.Pool.Define(new PythonModule(name, Author.Library));
        }

        Builtins = _library["builtins"];
        IntrinsicModule = machine.Pool.Define(new PythonModule("vm", Author.Library));
        Learner = machine.Pool.Define(new PythonModule("solution", Author.Learner));
        Check = machine.Pool.Define(new PythonModule("check", Author.Check));
    }

    public PythonModule Builtins { get; }

    /// <summary>The built-in functions that only the library can call.</summary>
    public PythonModule IntrinsicModule { get; }

    public PythonModule Learner { get; }

    public PythonModule Check { get; }

    /// <summary>The names that the judged code isn't allowed to import.</summary>
    public ImmutableArray<string> Without { get; set; } = [];

    /// <summary>Whether the judged code has a check of its own, and so may import <c>interview</c>.</summary>
    public bool LearnerChecks { get; set; }

    /// <summary>The judged code's globals right after loading: each process starts with a copy.</summary>
    public Value[] InitialMemory { get; set; } = [];

    public PythonModule this[string name] => _library[name];

    public void LoadLibrary(Func<string, bool> isMentioned)
    {
        Natives.Define(_machine);
        foreach (var name in AlwaysLoaded.Concat(OnDemand.Where(name => isMentioned(name.Split('.')[0]))))
        {
            Load(name);
        }
    }

    public Code Compile(PythonModule module, Routine syntax)
    {
        var compilation = new Compilation(module, _machine.Pool);
        var code = compilation.Compile(syntax);
        _machine.ExpectReassigned(compilation.Reassigned);
        if (module == Check || (module == Learner && LearnerChecks))
        {
            compilation.Possibilities.ForEach(text => _machine.Possibilities.TryAdd(text, false));
        }

        return code;
    }

    /// <summary>Looks up a name in a module, and then in the built-ins. Returns unset if it isn't found.</summary>
    public Value FindGlobal(PythonModule module, Value name)
    {
        if (_machine.GetMember(module, name) is { IsSet: true } own)
        {
            return own;
        }

        if (!Builtins.Constants.TryGetValue(name.Bits, out var builtin))
        {
            return Value.Unset;
        }

        // Only the library sees the built-ins whose names begin with a single underscore.
        var isHidden = module.Author != Author.Library && _machine.ToText(name) is ['_', not '_', ..];
        return isHidden ? Value.Unset : builtin;
    }

    /// <summary>Resolves a name that <see cref="FindGlobal"/> didn't find, or returns unset.</summary>
    public Value FindFallback(PythonModule module, Value name)
    {
        if (module.Author == Author.Library)
        {
            return _machine.GetMember(IntrinsicModule, name);
        }

        var text = _machine.ToText(name);
        var canCheck = module == Check || LearnerChecks;
        if (canCheck && _machine.GetMember(_library["interview"], name) is { IsSet: true } member)
        {
            return member;
        }

        if (module == Check)
        {
            return _machine.GetMember(Learner, name);
        }

        if (_library.ContainsKey(text) && text != "string")
        {
            return Import(text);
        }

        if (Implied.FirstOrDefault(each => Exports(_library[each], name)) is { } home)
        {
            return Import(home, text);
        }

        return FindStarImport(text);
    }

    public Exception Undefined(PythonModule module, Value name)
    {
        if (UnsupportedMessages.Builtin(_machine.ToText(name)) is { } reason)
        {
            return new UnsupportedException(reason);
        }

        var message = $"name '{_machine.ToText(name)}' is not defined";
        if (module == Check)
        {
            message += ". The check expects your code to define it, with exactly this name.";
        }

        return _machine.Error("NameError", message);
    }

    public Value GetIntrinsic(Value name)
    {
        if (Builtins.Constants.TryGetValue(name.Bits, out var value)
            || IntrinsicModule.Constants.TryGetValue(name.Bits, out value))
        {
            return value;
        }

        throw Undefined(Builtins, name);
    }

    public Value Import(string module)
    {
        // One library module may need another that the program doesn't mention.
        if (_machine.IsLoading && OnDemand.Contains(module, StringComparer.Ordinal))
        {
            Load(module);
        }

        var isAllowed = !IsForChecks(module) || LearnerChecks || _machine.GetAuthor() != Author.Learner;
        return isAllowed && _library.TryGetValue(module, out var found) ? found.Value : MissingModule(module);
    }

    /// <summary>Imports a module's member, or a placeholder that's refused on use if it's unavailable.</summary>
    public Value Import(string module, string member, string error = "ImportError")
    {
        var name = _machine.Pool.Text(member);
        var qualifiedName = $"{module}.{member}";
        if (_machine.Pool[Import(module)] is not PythonModule home || _library.ContainsKey(qualifiedName))
        {
            return Import(_library.ContainsKey(qualifiedName) ? qualifiedName : module);
        }

        var value = Exports(home, name) ? _machine.GetMember(home, name) : MissingMember(module, member, error);
        var bannedName = Without.FirstOrDefault(banned => Covers(banned, module, value));
        if (bannedName is not null && _machine.GetAuthor() == Author.Learner)
        {
            return Forbidden(bannedName);
        }

        return value;
    }

    /// <summary>Binds all public names of a module in the one that is running.</summary>
    public void ImportAll(string module)
    {
        var importer = _machine.GetCallStack().First().Code.Module;
        _starImports.Add(module);
        if (_machine.Pool[Import(module)] is not PythonModule home)
        {
            return;
        }

        var names = home.Constants.Keys.ToList();
        foreach (var name in names.Select(bits => new Value(bits)).Where(name => Exports(_library[module], name)))
        {
            _machine.SetMember(importer, name, Import(module, _machine.ToText(name)));
        }
    }

    /// <summary>An attribute of a module. A missing one is refused, except in definitions that may never run.</summary>
    public Value Use(Value module, Value name)
    {
        _machine.Budget.Spend(20);
        var member = _machine.Pool[module] is PythonModule home
            ? Import(home.Name, _machine.ToText(name), "AttributeError")
            : module;
        if (_machine.Pool.FindDefinition(member) is Unavailable missing && !_machine.IsLoading)
        {
            throw missing.Refusal;
        }

        return member;
    }

    public static string ReadResource(string name)
    {
        using var reader = new StreamReader(typeof(Modules).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    private static bool IsForChecks(string module) => module is "interview" or "linearizability";

    private void Load(string name)
    {
        if (_loaded.Add(name))
        {
            var syntax = Parsed.GetOrAdd(name, file => Parser.Parse(ReadResource(file)));
            _machine.CallQuietly(Compile(_library[name], syntax).Value);
        }
    }

    /// <summary>A name that an <c>import *</c> may have bound in Python, or unset.</summary>
    private Value FindStarImport(string name)
    {
        var home = _starImports
            .FirstOrDefault(module => !_library.ContainsKey(module) || PythonNames.IsMember(module, name));
        return home is null ? Value.Unset : Import(home, name);
    }

    private Value MissingModule(string name)
    {
        var package = name.Split('.')[0];
        var isStandard = PythonNames.IsStandardModule(package);
        var import = _machine.GetCallStack().First();

        // An import that has an exception handler counts as optional.
        var isOptional = import.Code.Instructions[import.Index].Handler >= 0;
        if (isOptional && !isStandard && !IsForChecks(name))
        {
            throw _machine.Error("ModuleNotFoundError", $"No module named '{name}'");
        }

        if (Without.Contains(name, StringComparer.Ordinal))
        {
            return Forbidden(name);
        }

        var reason = UnsupportedMessages.Import(name);
        var isKnown = isStandard || PythonNames.IsPopularPackage(package);
        return Missing(name, isKnown ? new UnsupportedException(reason) : new RefusedException(reason));
    }

    private Value Forbidden(string name) =>
        Missing(name, new($"This exercise doesn't allow `{name}`. Build it from simpler parts."));

    private Value MissingMember(string module, string member, string error)
    {
        if (!PythonNames.IsMember(module, member))
        {
            throw _machine.Error(error, $"module '{module}' has no attribute '{member}'");
        }

        // The other types in these two modules are only good for annotations.
        if (module is "typing" or "collections.abc" && char.IsUpper(member[0]))
        {
            var alias = _machine.Pool.Text(member == "Set" ? "AbstractSet" : member);
            return _machine.GetMember(_library["typing"], alias).Or(Import("typing", "Any"));
        }

        var name = $"{module}.{member}";
        return Missing(name, new UnsupportedException(UnsupportedMessages.Import(name)));
    }

    private bool Exports(PythonModule module, Value name) =>
        _machine.GetMember(module, name).IsSet && _machine.ToText(name) is not ['_', ..];

    /// <summary>Whether a banned name is a module, one of its members, or a base class of it.</summary>
    private bool Covers(string banned, string module, Value value)
    {
        var member = banned.StartsWith(module + ".", StringComparison.Ordinal)
            ? _machine.GetMember(_library[module], _machine.Pool.Text(banned[(module.Length + 1)..]))
            : Value.Unset;
        if (banned == module || member == value)
        {
            return true;
        }

        return _machine.Pool.FindDefinition(member) is Class parent
            && _machine.Pool.FindDefinition(value) is Class child
            && child.Is(parent);
    }

    public Value Missing(string name, RefusedException refusal)
    {
        var key = $"{name} {refusal.Line} {refusal.Message}";
        if (!_unavailable.TryGetValue(key, out var placeholder))
        {
            placeholder = _machine.Pool.Define(new Unavailable(name, refusal));
            _unavailable[key] = placeholder;
        }

        return placeholder.Value;
    }
}
