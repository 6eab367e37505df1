using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.RowLockReaders;

/// <summary>T1 locks a row, updates it 2 s later, and commits 5 s after the lock. T2 is one statement.</summary>
/// <remarks>
/// T2's snapshot is taken when its statement starts, even if it then waits. PostgreSQL 17 documentation, 13.2 and
/// 13.3.2.
/// </remarks>
public sealed class RowLockProgram(Settings settings) : RaceProgram
{
    internal const int Writer = 0;
    internal const int Reader = 1;

    private const int SecondsUntilWrite = 2;
    private const int SecondsUntilCommit = 5;

    public string Table { get; init; } = "accounts";

    public string Column { get; init; } = "balance";

    public string Row { get; init; } = "row";

    public int Initial { get; init; } = 100;

    /// <summary>What T1 adds.</summary>
    public int Amount { get; init; } = 10;

    public override int ClientCount => 2;

    /// <summary>When T1 commits, in seconds.</summary>
    public int CommitsAt => LocksAt + SecondsUntilCommit;

    /// <summary>When T1 locks the row, in seconds.</summary>
    internal int LocksAt => settings.Whole(RowLockReadersScenario.Writer);

    /// <summary>When T2 starts, in seconds.</summary>
    internal int ReadsAt => settings.Whole(RowLockReadersScenario.Reader);

    internal string Statement => settings.Text(RowLockReadersScenario.Statement);

    /// <summary>The order that the start times give. At equal times, T1 goes first.</summary>
    internal IEnumerable<int> TimedOrder =>
        new[] { LocksAt, LocksAt + SecondsUntilWrite, CommitsAt }
            .Select(second => (Client: Writer, At: second))
            .Append((Client: Reader, At: ReadsAt))
            .OrderBy(turn => turn.At)
            .Select(turn => turn.Client);

    internal override IReadOnlyList<RaceInvariant> Invariants =>
    [
        new("no-dirty-read", state => !SeesUncommitted(state), "T2 reads an uncommitted value") { IsAlways = true },
        new("no-lost-update", System.KeepsPromise, "a change is lost"),
    ];

    private protected override string Declarations => $"""
        shared {Column} = {Initial} in {Table}
        counter Added hidden
        promise {Column} = Added + {Initial}
        """;

    /// <summary>Sets start times that give an order. It's the inverse of <see cref="TimedOrder"/>.</summary>
    public static Settings SetStartTimes(Settings settings, Sequence<int> order)
    {
        var writerStepsBeforeRead = order.IndexOf(Reader);
        var (writerStart, readerStart) = writerStepsBeforeRead switch
        {
            0 => ("1", "0"),
            1 => ("0", "1"),
            2 => ("0", "3"),
            _ => ("0", "5"),
        };
        return settings
            .With([new(RowLockReadersScenario.Writer, writerStart), new(RowLockReadersScenario.Reader, readerStart)])
            .Settings;
    }

    private protected override IEnumerable<string> ListSteps(int client)
    {
        if (client == Writer)
        {
            return
            [
                $"begin read-committed; read {Column} -> seen for update \"Locks the {Row} at {LocksAt} s\"",
                $"write {Column} = seen + {Amount} \"Writes {{{Column}}} at {LocksAt + SecondsUntilWrite} s\"",
                $"commit \"At {CommitsAt} s\"; count Added by {Amount}",
            ];
        }

        var statement = Statement switch
        {
            RowLockReadersScenario.Update => $"update {Column} = {Column} + 1; count Added",
            RowLockReadersScenario.ForUpdate => $"*read {Column} -> seen for update",
            _ => $"read {Column} -> seen",
        };
        var hasSnapshot = settings.Text(RowLockReadersScenario.Isolation) == RowLockReadersScenario.RepeatableRead;
        return [hasSnapshot ? $"begin snapshot; {statement}; commit \"\"" : statement];
    }

    private bool SeesUncommitted(ProgramState state) =>
        state.Threads[Reader].Locals.Contains(Initial + Amount) && state.Threads[Writer].Open is not null;
}
