using System.Globalization;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.RowLockReaders;

/// <summary>T1 locks a row, updates it 2 s later and commits 5 s after the lock; T2 is one statement.</summary>
/// <remarks>
/// The row starts at 100, T1 sets it to 110, and an update by T2 adds 1. At equal times, T1 goes first. T2's snapshot
/// is taken when its statement starts, even if it then waits. PostgreSQL 17 documentation, 13.2 and 13.3.2.
/// </remarks>
internal sealed class RowLockTimes
{
    private const int WriterThread = 0;
    private const int ReaderThread = 1;
    private const int StepsOfWriter = 3;
    private const int UpdateAfterSeconds = 2;
    private const int CommitAfterSeconds = 5;
    private const long OldValue = 100;
    private const long NewValue = OldValue + 10;
    private const long MicrosecondsPerSecond = 1_000_000;

    private static readonly Turn Writer = new(WriterThread);
    private static readonly Turn Reader = new(ReaderThread);

    public RowLockTimes(Settings settings)
    {
        var writerStart = settings.Whole(RowLockReadersScenario.Writer);
        var readerStart = settings.Whole(RowLockReadersScenario.Reader);
        Statement = settings.Text(RowLockReadersScenario.Statement);
        System = BuildSystem(Statement, settings.Text(RowLockReadersScenario.Isolation));
        (Turn Turn, int At)[] turns =
        [
            (Writer, writerStart),
            (Writer, writerStart + UpdateAfterSeconds),
            (Writer, writerStart + CommitAfterSeconds),
            (Reader, readerStart),
        ];

        // The sort is stable and T1 is listed first, so T1 wins ties.
        Run = ProgramRun.Of(
            System,
            turns.OrderBy(turn => turn.At).Select(turn => (turn.Turn, (long?)(turn.At * MicrosecondsPerSecond))));
        Commit = writerStart + CommitAfterSeconds;
        WaitSeconds = Waits() ? Commit - readerStart : 0;
        Start = readerStart;
    }

    public ProgramSystem System { get; }

    public ProgramRun Run { get; }

    public string Statement { get; }

    /// <summary>When T2 starts, in seconds.</summary>
    public int Start { get; }

    /// <summary>When T1 commits, in seconds.</summary>
    public int Commit { get; }

    /// <summary>How long T2 waits.</summary>
    public int WaitSeconds { get; }

    public bool IsRefused => Run.Last.Threads[ReaderThread].End == ThreadEnd.Refused;

    /// <summary>The value that T2 read or updated, or null if T2 was aborted.</summary>
    public long? Seen => IsRefused ? null : Run.Last.Threads[ReaderThread].Locals[0];

    public bool SawNew => Seen > OldValue;

    /// <summary>Whether T2 saw a value that was not committed then.</summary>
    public bool IsDirty => Seen is { } seen && seen != CommittedValueAt(Start + WaitSeconds);

    /// <summary>Whether an acknowledged change is missing from the row.</summary>
    public bool LosesUpdate => !System.KeepsPromise(Run.Last);

    /// <summary>Determines whether T2 has seen T1's write before T1 committed.</summary>
    public static bool SeesUncommitted(ProgramState state) =>
        state.Threads[ReaderThread].Locals[0] == NewValue && state.Threads[WriterThread].Next < StepsOfWriter;

    private long CommittedValueAt(int second) => second >= Commit ? NewValue : OldValue;

    private bool Waits()
    {
        var state = System.Initial;
        foreach (var turn in Run.Turns)
        {
            if (System.Happenings(state, turn).Any(happening => happening.Kind == HappeningKind.Waits))
            {
                return true;
            }

            System.TryApply(state, turn, out state);
        }

        return false;
    }

    private static ProgramSystem BuildSystem(string statement, string isolation)
    {
        var level = isolation == RowLockReadersScenario.RepeatableRead ? "snapshot" : "read-committed";
        var work = statement switch
        {
            RowLockReadersScenario.Update => "read x -> seen for update; update x = x + 1",
            RowLockReadersScenario.ForUpdate => "read x -> seen for update",
            _ => "read x -> seen",
        };
        var counted = statement == RowLockReadersScenario.Update ? "; update added = added + 1" : string.Empty;
        return new ProgramSystem(ProgramText.Parse(string.Create(CultureInfo.InvariantCulture, $"""
            shared x = {OldValue}
            shared added = 0
            promise x = added + {OldValue}
            thread T1
              begin read-committed; read x -> seen for update
              write x = seen + 10
              commit; update added = added + 10
            thread T2
              begin {level}; {work}; commit{counted}
            """)));
    }
}
