using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.RowLockReaders;

/// <summary>What happens to T2 in the order that the start times give.</summary>
internal sealed class RowLockTimes
{
    private readonly RowLockProgram _program;

    public RowLockTimes(RowLockProgram program)
    {
        _program = program;
        Run = RaceRun.Start(program.System, program.TimedOrder);
        var attempts = Run.ListStatements().Where(executed => executed.Thread == RowLockProgram.Reader).ToList();
        WaitSeconds = attempts.Exists(executed => executed.Result.Holder is not null) ? Commit - Start : 0;
        if (!IsRefused)
        {
            // An UPDATE yields the value that it writes, which is 1 more than it found.
            var last = attempts.Last(executed => executed.Statement is Read or LockingRead or Update);
            Seen = last.Result.Values[0] - (last.Statement is Update ? 1 : 0);
        }
    }

    public RaceRun Run { get; }

    public string Statement => _program.Statement;

    /// <summary>When T2 starts, in seconds.</summary>
    public int Start => _program.ReadsAt;

    /// <summary>When T1 commits, in seconds.</summary>
    public int Commit => _program.CommitsAt;

    /// <summary>How long T2 waits.</summary>
    public int WaitSeconds { get; }

    public bool IsRefused => Run.Last.Threads[RowLockProgram.Reader].End == ThreadEnd.Refused;

    /// <summary>The value that T2 read or updated, or null if T2 was aborted.</summary>
    public long? Seen { get; }

    public bool SawNew => Seen > _program.Initial;

    /// <summary>Whether T2 saw a value that was not committed then.</summary>
    public bool IsDirty => SawNew && Start + WaitSeconds < Commit;

    /// <summary>Whether an acknowledged change is missing from the row.</summary>
    public bool LosesUpdate => !_program.System.KeepsPromise(Run.Last);
}
