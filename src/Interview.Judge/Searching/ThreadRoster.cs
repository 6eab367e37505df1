using Interview.Judge.Running;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Searching;

/// <summary>Tracks the names and positions of a run's threads, by thread number.</summary>
internal sealed class ThreadRoster(Machine machine)
{
    private readonly Dictionary<int, string> _names = new() { [0] = "Main thread" };
    private readonly Dictionary<int, Position?> _sites = [];

    public string this[int number] => _names.GetValueOrDefault(number, "another thread");

    /// <summary>Selects the call site to report: outside atomic calls, and in the learner's code if possible.</summary>
    public static Position? FindSite(IEnumerable<Position> calls)
    {
        var outermostFirst = calls.Reverse().ToList();
        var learnerEntry = outermostFirst.FindIndex(call => call.Code.Author == Author.Learner);
        var start = learnerEntry >= 0 && !outermostFirst[learnerEntry].Code.IsAtomic ? learnerEntry : 0;
        var nonatomicCalls = outermostFirst.Skip(start).TakeWhile(call => !call.Code.IsAtomic);
        var innermostFirst = nonatomicCalls.Reverse().ToList();
        return FindFirst(innermostFirst, Author.Learner) ?? FindFirst(innermostFirst, Author.Check);
    }

    /// <summary>Records a thread's name and returns its number.</summary>
    public int Register(Value thread)
    {
        var number = machine.Heap[thread, Thread.Number].Payload;
        var name = machine.GetOwn(machine.Heap[thread, Thread.Object], machine.Pool.Text("name"));
        _names.TryAdd(number, name.Tag == Tag.Text ? Sources.Shorten(machine.ToText(name)) : $"Thread-{number}");
        return number;
    }

    /// <summary>Returns each thread's status and position. It tries a step of each to find the blocked ones.</summary>
    public SortedDictionary<int, ThreadStanding> GetStatuses(Value[] state)
    {
        var statuses = new SortedDictionary<int, ThreadStanding>();
        machine.Load(state);
        for (var i = 0; i < machine.Threads.Length; i++)
        {
            var number = Register(machine.Threads[i]);
            _sites[number] = FindSite(machine.GetThreadStack(machine.Threads[i]));
            var place = _sites[number]?.Place;

            // A wait inside the check's callback or service is described only as a slow call.
            var isInCheck = place?.Source == Source.Code && machine.GetThreadStack(machine.Threads[i])
                .First(call => call.Code.Author != Author.Library).Code.Author == Author.Check;
            if (IsWaiting(i))
            {
                var waitsFor = isInCheck ? "a slow call" : machine.ToText(machine.WaitsFor);
                statuses[number] = new(ThreadStatus.Waiting, place, waitsFor);
            }
            else
            {
                statuses[number] = new(ThreadStatus.Ready, place, "");
            }

            machine.Load(state);
        }

        return statuses;
    }

    /// <summary>Returns a thread's most recently computed position. The thread must have one.</summary>
    public Position GetSite(int thread) => _sites[thread]!.Value;

    private static Position? FindFirst(List<Position> calls, Author author)
    {
        var index = calls.FindIndex(call => call.Code.Author == author);
        return index >= 0 ? calls[index] : null;
    }

    private bool IsWaiting(int thread)
    {
        try
        {
            machine.Choices.Set([]);
            return machine.Step(thread) == Halt.Blocked || machine.Delay == Delay.Long;
        }
        catch (Exception error) when (error is RestartException or Reading.RefusedException or OverBudgetException)
        {
            // The search stopped before it tried this step.
            return false;
        }
    }
}
