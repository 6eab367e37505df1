using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;
using static Interview.Judge.Running.Values.HeapField;

namespace Interview.Judge.Running;

/// <summary>The clock behind the <c>time</c> module. Sleeps, timeouts, and readings advance it.</summary>
/// <remarks>It starts with the first reading, so it adds no states to a program that never reads it.</remarks>
internal sealed class SystemClock(Machine machine)
{
    private const double MaxDelaySeconds = 1e10;

    /// <summary>Whether any run has read the clock.</summary>
    public bool WasRead { get; private set; }

    /// <summary>Returns the microseconds since the clock started.</summary>
    public Value Read()
    {
        WasRead = true;
        machine.Disable(Reductions.Sleeps | Reductions.BackoffCounters);
        var elapsed = machine[World.Elapsed].Or(Value.Small(0));
        machine[World.Elapsed] = elapsed;

        // Each process counts its own readings, so two processes can get the same timestamp.
        var name = machine.Pool.Text(".readings");
        var readings = machine.ToInteger(machine.GetMember(machine.Modules.Learner, name).Or(Value.Small(0)));
        machine.SetMember(machine.Modules.Learner, name, machine.Pool.Int(readings + 1));
        return machine.Pool.Int(machine.ToInteger(elapsed) + readings);
    }

    public void Advance(double seconds)
    {
        if (machine[World.Elapsed].IsSet && seconds > 0)
        {
            var microseconds = (long)Math.Ceiling(Math.Min(seconds, MaxDelaySeconds) * TimeSpan.MicrosecondsPerSecond);
            machine[World.Elapsed] = machine.Pool.Int(machine.ToInteger(machine[World.Elapsed]) + microseconds);
        }
    }
}
