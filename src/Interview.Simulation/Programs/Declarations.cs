using Interview.Simulation.Programs.Sql;

namespace Interview.Simulation.Programs;

/// <summary>Collects what a program says outside its threads: variables, the setup, the promise, and labels.</summary>
internal sealed class Declarations(SqlSchema schema)
{
    private readonly List<(string Name, LineReader Line, int At)> _indexes = [];

    public List<SharedVariable> Variables { get; } = [];

    public List<string> Mutexes { get; } = [];

    public List<string> Counters { get; } = [];

    public List<long> InitialCounters { get; } = [];

    public List<Condition> Promise { get; } = [];

    public (LineReader Line, int At)? PromisePlace { get; private set; }

    public ProgramLabels Labels { get; set; } = new();

    public bool Contains(string name) => _indexes.Exists(place => place.Name == name);

    /// <summary>Finds a declaration by its index among the variables, the mutexes, and the counters.</summary>
    public (LineReader Line, int At)? FindPlace(int index)
    {
        var names = Variables.Select(variable => variable.Name).Concat(Mutexes).Concat(Counters).ToList();
        var earlierCount = names.Take(index).Count(name => name == names[index]);
        var found = _indexes.Where(place => place.Name == names[index]).Skip(earlierCount).ToList();
        return found.Count == 0 ? null : (found[0].Line, found[0].At);
    }

    /// <summary>Reads a declaration, or returns false if none comes next.</summary>
    public bool TryParse(LineReader line)
    {
        if (DeclarationParser.TryReadStorage(line) is { } storage)
        {
            var at = line.At;
            Variables.Add(DeclarationParser.ParseVariable(line, storage));
            _indexes.Add((Variables[^1].Name, line, at));
        }
        else if (line.TryTake("mutex"))
        {
            Mutexes.Add(ReadName(line, "the name of a mutex"));
        }
        else if (line.TryTakeAny("counter", "state") is not null)
        {
            ParseCounter(line);
        }
        else if (DeclarationParser.TryParseLabel(line, Labels) is { } labels)
        {
            Labels = labels;
        }
        else
        {
            return TryParsePromise(line);
        }

        return true;
    }

    public bool TryParsePromise(LineReader line)
    {
        if (PromisePlace is not null || !line.TryTake("promise"))
        {
            return false;
        }

        PromisePlace = (line, line.At);
        Promise.AddRange(new PromiseParser(line).Parse());
        return true;
    }

    /// <summary>Applies an INSERT, SET, or DEL to the initial state. Returns false for anything else.</summary>
    public bool TryApplySetup(SourceStatement source)
    {
        switch (source.Statement)
        {
            case SqlInsert insert:
                AddRows(insert, source);
                return true;
            case SetKey { Value: Literal value, TtlSeconds: null } set:
                SetKey(set.Key, value.Number);
                return true;
            case SetKey { TtlSeconds: not null }:
                throw source.Fault("a key can't start with a TTL. Only a thread can set one.");
            case DeleteKey delete:
                SetKey(delete.Key, value: null);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Adds a Redis key that doesn't exist at first, unless the name is declared.</summary>
    public void EnsureKey(string key)
    {
        if (!Variables.Exists(variable => variable.Name == key))
        {
            SetKey(key, value: null);
        }
    }

    /// <summary>Replaces the names in the promise that stand for a table's rows, or differ only in case.</summary>
    public void ResolvePromise()
    {
        for (var index = 0; index < Promise.Count; index++)
        {
            Promise[index] = Promise[index].ReplaceNames(Resolve).DistinguishNull(CanBeNull);
        }

        bool CanBeNull(string name) =>
            Variables.Exists(variable => variable.Name == name && variable.Storage is Storage.Row or Storage.Key);

        IEnumerable<string> Resolve(string name)
        {
            if (Counters.Contains(name, StringComparer.Ordinal) || Variables.Exists(variable => variable.Name == name))
            {
                return [name];
            }

            var sqlVariable = Variables.Find(variable =>
                variable.Key is not null && variable.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
            return schema.ListMarkers(name) ?? [sqlVariable?.Name ?? name];
        }
    }

    private void ParseCounter(LineReader line)
    {
        Counters.Add(ReadName(line, "the name of a counter"));
        var initial = 0L;
        if (line.TryTake("="))
        {
            initial = line.ReadLiteral().Number;
        }

        InitialCounters.Add(initial);
        if (line.TryTake("hidden"))
        {
            Labels = Labels with { HiddenCounters = Labels.HiddenCounters.Add(Counters[^1]) };
        }
    }

    private string ReadName(LineReader line, string meaning)
    {
        var at = line.At;
        var name = line.ReadName(meaning);
        _indexes.Add((name, line, at));
        return name;
    }

    private void AddRows(SqlInsert insert, SourceStatement source)
    {
        try
        {
            var table = schema.GetTable(insert.Table);
            table.Rows.AddRange(table.ReadRows(insert));
        }
        catch (UnsupportedSqlException error)
        {
            throw source.Fault(error.Message);
        }
    }

    private void SetKey(string key, long? value)
    {
        Variables.RemoveAll(variable => variable.Name == key && variable.Storage == Storage.Key);
        Variables.Add(new SharedVariable(key, value ?? 0)
        {
            Storage = Storage.Key,
            Table = key,
            Column = null,
            IsMissing = value is null,
        });
    }
}
