using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Programs.Sql;

namespace Interview.Simulation.Programs;

/// <summary>Parses and formats the source text of concurrent programs.</summary>
/// <remarks>
/// Each line holds one declaration or step, with semicolons between a step's statements. A line that starts with # is a
/// comment. For example:
/// <code>
/// shared x = 0
/// counter acknowledged
/// promise x = acknowledged
/// thread A
///   read x -> v
///   write x = v + 1; count acknowledged
/// thread B
///   read x -> v
///   write x = v + 1; count acknowledged
/// </code>
/// Declarations come first: <c>shared</c>, <c>mutex</c>, <c>counter</c>, then <c>promise</c>. The statements are
/// described at <see cref="Statement"/>. A thread can also have simple SQL statements and Redis commands.
/// </remarks>
public static class ProgramText
{
    /// <summary>The maximum length of a program, in characters.</summary>
    public const int MaxCharacters = 4_000;

    /// <summary>Parses a program from source text.</summary>
    /// <param name="text">The program; at most 4,000 characters.</param>
    /// <exception cref="FormatException">
    /// The program is invalid. The message gives the one-based line and column, and what was expected.
    /// </exception>
    public static ConcurrentProgram Parse(string text)
    {
        if (text.Length > MaxCharacters)
        {
            throw new FormatException($"A program can have at most {MaxCharacters} characters, not {text.Length}.");
        }

        return ProgramParser.Parse(text);
    }

    /// <summary>Formats a program as source text that parses to an equivalent program, without labels.</summary>
    /// <remarks>A program that was written with SQL's or Redis's own syntax is returned as it was written.</remarks>
    public static string Print(ConcurrentProgram program)
    {
        // The short notation has no way to write a WHERE clause, or an "if" that spans several steps.
        if (program.Source is { } source)
        {
            return source;
        }

        var texts = program.Labels.Texts;
        List<string> lines =
        [
            .. program.Variables.Select(variable => Format(variable, texts.FormatLiteral(variable.Initial))),
            .. program.Mutexes.Select(name => $"mutex {name}"),
            .. program.Counters.Zip(program.InitialCounters, (name, initial) =>
                initial == 0 ? $"counter {name}" : $"state {name} = {texts.FormatLiteral(initial)}"),
        ];
        if (!program.Promise.IsEmpty)
        {
            lines.Add($"promise {Format(program.Promise)}");
        }

        lines.AddRange(program.Threads.SelectMany(Lines));
        return string.Concat(lines.Select(line => $"{line}\n"));
    }

    /// <summary>Formats a statement as source text.</summary>
    public static string Print(Statement statement) => statement switch
    {
        Read read => $"read {read.Variable} -> {read.Local}",
        LockingRead read => $"read {read.Variable} -> {read.Local} for update",
        Write write => $"write {write.Variable} = {Format(write.Value)}",
        Update update => Format(update),
        CompareAndSet swap =>
            $"compare-and-set {swap.Variable} from {swap.Expected} to {Format(swap.Value)} or {FormatLoss(swap)}",
        Compute compute => $"compute {compute.Local} = {Format(compute.Value)}",
        Require require => $"require {Format(require.Condition)}",
        Branch branch => $"if {Format(branch.Condition)}",
        Assign assign => $"let {assign.Name} = {Format(assign.Value)}",
        Acquire take => $"lock {take.Mutex}",
        Release release => $"unlock {release.Mutex}",
        Begin begin => $"begin {Format(begin.Level)}",
        Count { Amount: 1 } count => $"count {count.Counter}",
        Count count => Invariant($"count {count.Counter} by {count.Amount}"),
        CountOnce count => $"count {count.Counter} once",
        Commit => "commit",
        Rollback => "rollback",
        Crash => "crash",
        SumRows sum => $"sum {sum.Table} -> {sum.Local}{(sum.Locks ? " for update" : "")}",
        Insert insert => $"insert {insert.Marker}{(insert.Continues ? " or continue" : "")}",
        After after => $"after {after.Thread}",
        Restart => "restart",
        Sleep sleep => Invariant($"sleep {sleep.Seconds}"),
        KeyStatement command => Format(command),
        AppendEvent => "append",
        ClaimEvents claim => Invariant($"claim {claim.Limit}"),
        PollEvents poll => $"poll by {poll.Mode.ToString().ToLowerInvariant()}",
        PublishEvents => "publish",
        DeleteEvents => "delete",
        Skip or SetIsolationLevel or SqlCommand => "skip",
    };

    /// <summary>Parses a program with threads A, B, and so on, generating each one's steps from its index.</summary>
    internal static ConcurrentProgram Parse(string declarations, int threads, Func<int, string> steps)
    {
        var threadTexts = Enumerable.Range(0, threads)
            .Select(thread => $"\nthread {(char)('A' + thread)}\n{steps(thread)}");
        return Parse(declarations + string.Concat(threadTexts));
    }

    internal static string Format(ProgramStep step) => string.Join("; ", step.Statements.Select(Print));

    public static string Format(ImmutableArray<Condition> promise) => string.Join(" and ", promise.Select(Format));

    public static string Format(Condition condition)
    {
        var text = $"{Format(condition.Left)} {FormatSign(condition)} {Format(condition.Right)}";
        if (condition.Alternative is { } alternative)
        {
            text += $" or {Format(alternative)}";
        }

        return text;
    }

    internal static string FormatSign(Condition condition)
    {
        if (condition.IsNullTest)
        {
            return condition.Sign == Comparison.Equal ? "IS" : "IS NOT";
        }

        if (condition.Nulls == NullHandling.AsValue)
        {
            return condition.Sign == Comparison.Equal ? "IS NOT DISTINCT FROM" : "IS DISTINCT FROM";
        }

        return Format(condition.Sign);
    }

    public static string Format(Expression expression) => expression switch
    {
        Literal { IsNull: true } => "NULL",
        Literal { Text: { } text } => $"'{text}'",
        Literal literal => literal.Number.ToString(CultureInfo.InvariantCulture),
        Named named => named.Name,
        Sum sum => $"{Format(sum.Left)} + {Format(sum.Right)}",
        Difference difference => $"{Format(difference.Left)} - {Format(difference.Right)}",
    };

    private static string Format(Update update)
    {
        var columns = update.OtherColumns.Add(new Write(update.Variable, update.Value))
            .Select(column => $"{column.Variable} = {Format(column.Value)}");
        var text = $"update {string.Join(", ", columns)}";
        if (update.When is not null)
        {
            text += $" when {Format(update.When)}";
        }

        if (update.Continues)
        {
            text += " or continue";
        }

        return text;
    }

    internal static string Format(IsolationLevel level) => level switch
    {
        IsolationLevel.ReadCommitted => "read-committed",
        IsolationLevel.Snapshot => "snapshot",
        IsolationLevel.MySqlRepeatableRead => "mysql-repeatable-read",
        _ => "serializable",
    };

    internal static string Format(Comparison sign) => sign switch
    {
        Comparison.Equal => "=",
        Comparison.NotEqual => "!=",
        Comparison.Less => "<",
        Comparison.AtMost => "<=",
        Comparison.Greater => ">",
        _ => ">=",
    };

    private static string Format(SharedVariable variable, string initial) => variable switch
    {
        { Storage: Storage.Marker, Key: null } when variable.Table != variable.Name =>
            $"marker {variable.Name} in {variable.Table}",
        { Storage: Storage.Marker } => $"marker {variable.Name}",
        { IsMissing: true } => $"key {variable.Name}",
        { Storage: Storage.Key } => $"key {variable.Name} = {initial}",
        { Storage: Storage.Queue } => $"queue {variable.Name} = {initial}",
        { Table: SharedVariable.DefaultTable, Column: "value" } => $"shared {variable.Name} = {initial}",
        _ => $"shared {variable.Name} = {initial} in {variable.Table}" + Optional(".", variable.Column),
    };

    private static string Format(KeyStatement command) => command switch
    {
        GetKey get => $"get {get.Key} -> {get.Local}",
        SetKey set => $"set {set.Key} = {Format(set.Value)}{(set.OnlyIfMissing ? " nx" : "")}"
            + Optional(" ex ", set.TtlSeconds),
        IncrementKey add => Invariant($"incr {add.Key} by {add.Amount}") + Optional(" -> ", add.Local),
        ExpireKey expire => Invariant($"expire {expire.Key} {expire.TtlSeconds}"),
        DeleteKey { Expected: { } expected } => $"del {command.Key} if {Format(expected)}",
        DeleteKey => $"del {command.Key}",
    };

    private static string FormatLoss(CompareAndSet swap) => swap switch
    {
        { OnLoss: Loss.Stop } => "stop",
        { Resends: true } => Invariant($"resend {swap.MaxRetries}"),
        _ => "retry" + Optional(" ", swap.MaxRetries),
    };

    private static string Optional(string prefix, object? value) => value is null ? "" : Invariant($"{prefix}{value}");

    private static IEnumerable<string> Lines(ThreadProgram thread) =>
        thread.Steps.Select(step => $"  {Format(step)}").Prepend($"thread {thread.Name}");

    private static string Invariant(FormattableString text) => FormattableString.Invariant(text);
}
