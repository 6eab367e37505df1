using System.Collections.Immutable;
using Interview.Simulation.Programs.Sql;

namespace Interview.Simulation.Programs;

/// <summary>A program of two to four threads over shared variables, with a postcondition.</summary>
/// <remarks>
/// Each thread is a sequence of steps. A step is atomic unless one of its statements blocks. See
/// <see cref="ProgramText"/> for the syntax.
/// </remarks>
public sealed class ConcurrentProgram
{
    private readonly int[] _rowMasks;

    /// <summary>Creates and validates a program.</summary>
    /// <param name="variables">The shared variables and their initial values.</param>
    /// <param name="mutexes">The names of the mutexes.</param>
    /// <param name="counters">The names of the counters; they start at 0.</param>
    /// <param name="promise">
    /// The conditions on variables and counters that must all hold at the end; can be empty.
    /// </param>
    /// <param name="threads">Two to four threads.</param>
    /// <exception cref="ArgumentException">The program is invalid. The message gives the location.</exception>
    public ConcurrentProgram(
        ImmutableArray<SharedVariable> variables,
        ImmutableArray<string> mutexes,
        ImmutableArray<string> counters,
        ImmutableArray<Condition> promise,
        ImmutableArray<ThreadProgram> threads)
        : this(variables, mutexes, counters, promise, threads, new ProgramLabels())
    {
    }

    internal ConcurrentProgram(
        ImmutableArray<SharedVariable> variables,
        ImmutableArray<string> mutexes,
        ImmutableArray<string> counters,
        ImmutableArray<Condition> promise,
        ImmutableArray<ThreadProgram> threads,
        ProgramLabels labels)
    {
        Labels = labels;
        Variables = variables;
        Mutexes = mutexes;
        Counters = counters;
        InitialCounters = ProgramSystem.Zeros(counters.Length);
        Promise = promise;
        Threads = threads;
        IsMySql = Statements.Any(statement => statement is Begin { Level: IsolationLevel.MySqlRepeatableRead });
        if (ProgramRules.FirstFault(this) is { } fault)
        {
            throw new ProgramRuleException(fault, fault.Describe(this));
        }

        _rowMasks = [.. variables.Select(variable => GetMask(variable.SharesRow))];
        Locals = [.. threads.Select(ProgramRules.GetLocals)];
    }

    /// <summary>The shared variables and their initial values.</summary>
    public ImmutableArray<SharedVariable> Variables { get; }

    /// <summary>The names of the mutexes.</summary>
    public ImmutableArray<string> Mutexes { get; }

    /// <summary>The names of the counters, and of other state outside the database.</summary>
    public ImmutableArray<string> Counters { get; }

    /// <summary>The conditions on variables and counters that must all hold at the end; can be empty.</summary>
    public ImmutableArray<Condition> Promise { get; }

    /// <summary>The threads; from 2 to 4.</summary>
    public ImmutableArray<ThreadProgram> Threads { get; }

    /// <summary>For each thread the names of its locals, in the order in which they are first set.</summary>
    public ImmutableArray<ImmutableArray<string>> Locals { get; }

    public ProgramLabels Labels { get; }

    /// <summary>The program's text, if it can't be printed in the short notation.</summary>
    internal string? Source { get; init; }

    /// <summary>Whether it has SQL or Redis commands as a server takes them.</summary>
    public bool IsTyped => Statements.Any(statement => statement.Line > 0);

    /// <summary>Whether it has a promise, if only <c>no errors</c>.</summary>
    internal bool HasPromise { get; init; } = true;

    /// <summary>What the parser filled in without being told, as sentences for the author.</summary>
    internal ImmutableArray<string> Assumptions { get; init; } = [];

    /// <summary>Whether it has a <c>START TRANSACTION</c>, whose level would differ in MySQL.</summary>
    internal bool MayBeMySql { get; init; }

    internal Sequence<long> InitialCounters { get; init; }

    public IEnumerable<Statement> Statements =>
        Threads.SelectMany(thread => thread.Steps).SelectMany(step => step.Statements);

    public SharedVariable? Queue => Variables.FirstOrDefault(variable => variable.Storage == Storage.Queue);

    /// <summary>Whether the rows are in MySQL instead of PostgreSQL.</summary>
    internal bool IsMySql { get; }

    /// <summary>Lists a table's rows in the order of their primary key.</summary>
    public IEnumerable<SharedVariable> ListRows(string table) => Variables
        .Where(variable => variable.Storage == Storage.Row && variable.Table == table)
        .OrderBy(variable => variable.Name, StringComparer.Ordinal);

    /// <summary>Gets the variables that are columns of one row, as bits. They share a lock and a version.</summary>
    internal int GetRowMask(int variable) => _rowMasks[variable];

    /// <summary>Gets the variable that stands for a whole row: its first column.</summary>
    internal int GetFirstColumn(int variable) => int.TrailingZeroCount(_rowMasks[variable]);

    /// <summary>Gets the ID of a marker's row. Markers that share a table are numbered from 1.</summary>
    internal int GetMarkerId(SharedVariable marker) =>
        1 + Variables.TakeWhile(other => other != marker).Count(other => other.Table == marker.Table);

    /// <summary>Gets the rows that share a row's table, as bits.</summary>
    internal int GetTableMask(int row) => GetMask(variable => variable.Table == Variables[row].Table);

    /// <summary>Whether an invariant or a message can refer to a name.</summary>
    public bool HasValue(string name)
    {
        var isVariable = Variable(name) >= 0 && name != Queue?.Name;
        var isCounter = Counters.Contains(name, StringComparer.Ordinal);
        var isQueueMetric = Queue is not null && BrokerState.Metrics.Contains(name, StringComparer.Ordinal);
        return isVariable || isCounter || isQueueMetric;
    }

    public bool HasEnded(ProgramState state, int thread) =>
        state.Threads[thread].End != ThreadEnd.None || state.Threads[thread].Next >= Threads[thread].Steps.Length;

    /// <summary>Gets a value that a thread reads without a query: one of its locals, or else a counter.</summary>
    public long GetLocal(ProgramState state, int thread, string name)
    {
        var local = Locals[thread].IndexOf(name);
        return local >= 0 ? state.Threads[thread].Locals[local] : state.Counters[Counters.IndexOf(name)];
    }

    internal int FindThread(string name) => Threads.Select(thread => thread.Name).ToList().IndexOf(name);

    public int Variable(string name)
    {
        for (var i = 0; i < Variables.Length; i++)
        {
            if (string.Equals(Variables[i].Name, name, StringComparison.Ordinal))
            {
                return i;
            }
        }

        return -1;
    }

    /// <summary>Gets the variables that match a predicate, with one bit for each index.</summary>
    private int GetMask(Func<SharedVariable, bool> isMatch)
    {
        var mask = 0;
        for (var index = 0; index < Variables.Length; index++)
        {
            if (isMatch(Variables[index]))
            {
                mask |= 1 << index;
            }
        }

        return mask;
    }
}

/// <summary>A variable that all threads share.</summary>
/// <param name="Name">The variable's name.</param>
/// <param name="Initial">The initial value, from -1,000,000 to 1,000,000.</param>
public sealed record SharedVariable(string Name, long Initial)
{
    internal const string DefaultTable = "vars";

    public Storage Storage { get; init; }

    internal string Table { get; init; } = DefaultTable;

    /// <summary>
    /// The column, in a table with one named row per variable. Null if the variable is the column of a one-row table.
    /// </summary>
    internal string? Column { get; init; } = "value";

    /// <summary>Whether the variable is a Redis key that doesn't exist at first.</summary>
    internal bool IsMissing { get; init; }

    /// <summary>The key of the variable's row, or null if the variable doesn't come from a SQL statement.</summary>
    internal RowKey? Key { get; init; }

    internal bool SharesRow(SharedVariable other)
    {
        if (Name == other.Name)
        {
            return true;
        }

        var areInOneTable = Storage == Storage.Row && other.Storage == Storage.Row && Table == other.Table;
        return areInOneTable && Key == other.Key && (Key is not null || Column is null);
    }
}

/// <summary>A named thread and its sequence of steps.</summary>
/// <param name="Name">The thread's name, such as <c>A</c>. No name can be a prefix of another.</param>
/// <param name="Steps">Its steps; from 1 to 8.</param>
public sealed record ThreadProgram(string Name, ImmutableArray<ProgramStep> Steps);

/// <summary>A group of statements that a thread runs atomically, unless one blocks.</summary>
/// <param name="Statements">The statements in order; from 1 to 8.</param>
public sealed record ProgramStep(ImmutableArray<Statement> Statements);
