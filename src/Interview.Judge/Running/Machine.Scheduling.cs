using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

// What a step tells the search: whether time had to pass, and which reductions it rules out.
internal sealed partial class Machine
{
    public const int LongDelaySeconds = 60;

    public Reductions Reductions { get; set; }

    /// <summary>The delay of the latest step. If there is one, <see cref="WaitsFor"/> gives the reason.</summary>
    public Delay Delay { get; private set; }

    /// <summary>The line of the judged code that asked for the delay, or 0 if the check did.</summary>
    public int DelayLine { get; private set; }

    /// <summary>The frame that called the running function.</summary>
    public Value CallerFrame => Heap[_frame, HeapField.Frame.Caller];

    public bool IsReassigned(Value name) => _reassigned.Contains(name.Bits);

    public void RecordDelay(Delay kind, double seconds, Value reason)
    {
        Clock.Advance(seconds);
        var delay = seconds >= LongDelaySeconds ? Delay.Long : kind;
        if (delay > Delay)
        {
            Budget.Spend(20);
            var caller = GetCallStack().FirstOrDefault(call => call.Code.Author != Author.Library);
            Delay = delay;
            DelayLine = caller.Code?.Author == Author.Learner ? caller.Place.Line : 0;
            WaitsFor = reason;
        }
    }

    /// <summary>Turns off reductions whose assumptions the program violates.</summary>
    /// <exception cref="RestartException">One of them was on.</exception>
    public void Disable(Reductions reductions)
    {
        if ((Reductions & reductions) != Reductions.None)
        {
            Reductions &= ~reductions;
            throw new RestartException();
        }
    }
}
