using System.Collections.Immutable;
using System.Globalization;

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
/// described at <see cref="Statement"/>.
/// </remarks>
public static class ProgramText
{
    /// <summary>The maximum length of a program, in characters.</summary>
    public const int MostCharacters = 4_000;

    /// <summary>Parses a program from source text.</summary>
    /// <param name="text">The program; at most 4,000 characters.</param>
    /// <exception cref="FormatException">
    /// The program is invalid. The message gives the one-based line and column, and what was expected.
    /// </exception>
    public static ConcurrentProgram Parse(string text) => text.Length > MostCharacters
        ? throw new FormatException($"A program can have at most {MostCharacters} characters, not {text.Length}.")
        : new ProgramParser(text).Parse();

    /// <summary>Formats a program as source text that parses to an equivalent program.</summary>
    public static string Print(ConcurrentProgram program)
    {
        IEnumerable<string> lines =
        [
            .. program.Variables.Select(variable => Invariant($"shared {variable.Name} = {variable.Initial}")),
            .. program.Mutexes.Select(name => $"mutex {name}"),
            .. program.Counters.Select(name => $"counter {name}"),
            .. program.Promise.IsEmpty ? [] : (string[])[$"promise {Format(program.Promise)}"],
            .. program.Threads.SelectMany(Lines),
        ];
        return string.Concat(lines.Select(line => $"{line}\n"));
    }

    /// <summary>Formats a statement as source text.</summary>
    public static string Print(Statement statement) => statement switch
    {
        Read read => $"read {read.Variable} -> {read.Local}",
        LockingRead read => $"read {read.Variable} -> {read.Local} for update",
        Write write => $"write {write.Variable} = {Format(write.Value)}",
        Update { When: { } guard } update =>
            $"update {update.Variable} = {Format(update.Value)} when {Format(guard)}",
        Update update => $"update {update.Variable} = {Format(update.Value)}",
        CompareAndSet swap =>
            $"compare-and-set {swap.Variable} from {swap.Expected} to {Format(swap.Value)} or "
            + (swap.OnLoss == Loss.Retry ? "retry" : "stop"),
        Compute compute => $"compute {compute.Local} = {Format(compute.Value)}",
        Require require => $"require {Format(require.Condition)}",
        Acquire take => $"lock {take.Mutex}",
        Release release => $"unlock {release.Mutex}",
        Begin begin => $"begin {Format(begin.Level)}",
        Count count => $"count {count.Counter}",
        CountOnce count => $"count {count.Counter} once",
        Commit => "commit",
        Crash => "crash",
        _ => "skip",
    };

    /// <summary>Parses a program with threads A, B, and so on, generating each one's steps from its index.</summary>
    internal static ConcurrentProgram Parse(string declarations, int threads, Func<int, string> steps) => Parse(
        declarations + string.Concat(Enumerable.Range(0, threads).Select(thread =>
            $"\nthread {(char)('A' + thread)}\n{steps(thread)}")));

    internal static string Format(ProgramStep step) => string.Join("; ", step.Statements.Select(Print));

    internal static string Format(ImmutableArray<Condition> promise) => string.Join(" and ", promise.Select(Format));

    internal static string Format(Condition condition) =>
        $"{Format(condition.Left)} {Format(condition.Sign)} {Format(condition.Right)}";

    internal static string Format(Expression expression) => expression switch
    {
        Literal literal => literal.Number.ToString(CultureInfo.InvariantCulture),
        Named named => named.Name,
        Sum sum => $"{Format(sum.Left)} + {Format(sum.Right)}",
        Difference difference => $"{Format(difference.Left)} - {Format(difference.Right)}",
        _ => string.Empty,
    };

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

    private static IEnumerable<string> Lines(ThreadProgram thread) =>
        thread.Steps.Select(step => $"  {Format(step)}").Prepend($"thread {thread.Name}");

    private static string Invariant(FormattableString text) => FormattableString.Invariant(text);
}
