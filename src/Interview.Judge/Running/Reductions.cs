namespace Interview.Judge.Running;

/// <summary>Ways to skip equivalent interleavings. Each rests on an assumption about the program.</summary>
/// <remarks>
/// The first operation that violates an assumption is reachable with the reduction on. It disables the reduction, and
/// the search starts over, so a search that completes has verified all of its assumptions. Library code that violates
/// one must call <c>vm_disable</c>.
/// </remarks>
[Flags]
internal enum Reductions
{
    None = 0,

    /// <summary>Release, wait, and notify run immediately. Only holders call them, and no lock is polled.</summary>
    Locks = 1 << 0,

    /// <summary>Semaphores are released immediately. None is polled or overflows.</summary>
    Permits = 1 << 1,

    /// <summary>A thread that only its starter can reach starts immediately. No code lists the threads.</summary>
    Starts = 1 << 2,

    /// <summary>A wait for a thread, a future, or a pool ends as soon as it can. None has a timeout.</summary>
    Joins = 1 << 3,

    /// <summary>Short sleeps end immediately.</summary>
    Sleeps = 1 << 4,

    /// <summary>Submit and shutdown run immediately. Only a pool's creator calls them, and no task is queued.</summary>
    Submissions = 1 << 5,

    /// <summary>A task's future completes immediately. No future is polled, and no task is queued.</summary>
    Completions = 1 << 6,

    /// <summary>A container that only one thread can reach is accessed immediately.</summary>
    LocalContainers = 1 << 7,

    /// <summary>A container of objects, such as locks, is read immediately. It never changes afterward.</summary>
    ConstantContainers = 1 << 8,

    /// <summary>States that differ only in thread IDs are equal. No thread asks for its ID.</summary>
    Symmetry = 1 << 9,

    /// <summary>Threads that one line starts are interchangeable. They're only ever joined all together.</summary>
    ThreadGroups = 1 << 10,

    /// <summary>States that differ only in a counter that scales a short sleep are equal.</summary>
    BackoffCounters = 1 << 11,
    All = (1 << 12) - 1,
}
