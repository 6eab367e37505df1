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
            .. program.Variables.Select(one => Invariant($"shared {one.Name} = {one.Initial}")),
            .. program.Mutexes.Select(name => $"mutex {name}"),
            .. program.Counters.Select(name => $"counter {name}"),
            .. program.Promise.IsEmpty ? [] : (string[])[$"promise {Of(program.Promise)}"],
            .. program.Threads.SelectMany(Lines),
        ];
        return string.Concat(lines.Select(line => $"{line}\n"));
    }

    /// <summary>Formats a statement as source text.</summary>
    public static string Print(Statement statement) => statement switch
    {
        Read read => $"read {read.Variable} -> {read.Local}",
        LockingRead read => $"read {read.Variable} -> {read.Local} for update",
        Write write => $"write {write.Variable} = {Of(write.Value)}",
        Update { When: { } guard } update =>
            $"update {update.Variable} = {Of(update.Value)} when {Of(guard)}",
        Update update => $"update {update.Variable} = {Of(update.Value)}",
        CompareAndSet swap =>
            $"compare-and-set {swap.Variable} from {swap.Expected} to {Of(swap.Value)} or "
            + (swap.OnLoss == Loss.Retry ? "retry" : "stop"),
        Compute compute => $"compute {compute.Local} = {Of(compute.Value)}",
        Require require => $"require {Of(require.Condition)}",
        Acquire take => $"lock {take.Mutex}",
        Release release => $"unlock {release.Mutex}",
        Begin begin => $"begin {Of(begin.Level)}",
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

    internal static string Of(ProgramStep step) => string.Join("; ", step.Statements.Select(Print));

    internal static string Of(ImmutableArray<Condition> promise) => string.Join(" and ", promise.Select(Of));

    internal static string Of(Condition condition) =>
        $"{Of(condition.Left)} {Of(condition.Sign)} {Of(condition.Right)}";

    internal static string Of(Expression expression) => expression switch
    {
        Literal literal => literal.Number.ToString(CultureInfo.InvariantCulture),
        Named named => named.Name,
        Sum sum => $"{Of(sum.Left)} + {Of(sum.Right)}",
        Difference difference => $"{Of(difference.Left)} - {Of(difference.Right)}",
        _ => string.Empty,
    };

    internal static string Of(IsolationLevel level) => level switch
    {
        IsolationLevel.ReadCommitted => "read-committed",
        IsolationLevel.Snapshot => "snapshot",
        IsolationLevel.MySqlRepeatableRead => "mysql-repeatable-read",
        _ => "serializable",
    };

    internal static string Of(Comparison sign) => sign switch
    {
        Comparison.Equal => "=",
        Comparison.NotEqual => "!=",
        Comparison.Less => "<",
        Comparison.AtMost => "<=",
        Comparison.Greater => ">",
        _ => ">=",
    };

    private static IEnumerable<string> Lines(ThreadProgram thread) =>
        thread.Steps.Select(step => $"  {Of(step)}").Prepend($"thread {thread.Name}");

    private static string Invariant(FormattableString text) => FormattableString.Invariant(text);
}
