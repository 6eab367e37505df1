using Interview.Judge.Running;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;
using Thread = Interview.Judge.Running.Values.Fields.Thread;

namespace Interview.Judge.Searching;

/// <summary>The threads of a run, by number, and where they stand.</summary>
internal sealed class Cast(Machine machine)
{
    private readonly Dictionary<int, string> _names = new() { [0] = "Main thread" };
    private readonly Dictionary<int, Position?> _sites = [];

    public string this[int number] => _names.GetValueOrDefault(number, "another thread");

    /// <summary>The line that a story names: outside of what is one step, and the learner's if there is one.</summary>
    public static Position? Site(IEnumerable<Position> calls)
    {
        var inward = calls.Reverse().ToList();
        var entry = inward.FindIndex(call => call.Code.Author == Author.Learner);
        var start = entry >= 0 && !inward[entry].Code.IsAtomic ? entry : 0;
        var outside = inward.Skip(start).TakeWhile(call => !call.Code.IsAtomic).Reverse().ToList();
        return outside.Where(call => call.Code.Author != Author.Library)
            .OrderBy(call => call.Code.Author).Select(call => (Position?)call).FirstOrDefault();
    }

    /// <summary>The number of a thread, whose name is known from now on.</summary>
    public int Meet(Value thread)
    {
        var number = machine.Heap[thread, Thread.Number].Payload;
        var name = machine.Own(machine.Heap[thread, Thread.Object], machine.Pool.Text("name"));
        _names.TryAdd(number, name.Tag == Tag.Text ? Sources.Shorten(machine.TextOf(name)) : $"Thread-{number}");
        return number;
    }

    /// <summary>Where the threads of a state stand; to find out which of them wait, it lets each try a step.</summary>
    public SortedDictionary<int, ThreadStanding> Standings(Value[] state)
    {
        var standings = new SortedDictionary<int, ThreadStanding>();
        machine.Load(state);
        for (var i = 0; i < machine.Threads.Length; i++)
        {
            var number = Meet(machine.Threads[i]);
            var place = (_sites[number] = Site(machine.CallsOf(machine.Threads[i])))?.Place;
            standings[number] = Waits(i)
                ? new(ThreadStatus.Waiting, place, machine.TextOf(machine.WaitsFor))
                : new(ThreadStatus.Ready, place, "");
            machine.Load(state);
        }

        return standings;
    }

    /// <summary>Where a thread with a place stood in the latest standings.</summary>
    public Position SiteOf(int thread) => _sites[thread]!.Value;

    private bool Waits(int thread)
    {
        try
        {
            machine.Choices.Set([]);
            return machine.Step(thread) == Halt.Blocked || machine.Delay == Delay.Long;
        }
        catch (Exception other) when (other is RestartException or Reading.RefusedException or OverBudgetException)
        {
            // The search stopped before it tried this step.
            return false;
        }
    }
}
