namespace Interview.Web.Shared.Scheduling;

/// <summary>Decides which jobs run. Each starts in the fast lane, and moves to the slow lane after one slice.</summary>
internal sealed class JobQueue(int slowSlots, TimeProvider time)
{
    public const int MaxJobs = 64;

    /// <summary>A classroom shares an IP address, and so does one person with many cookies.</summary>
    public const int MaxJobsPerNetwork = MaxJobs / 2;

    public const int MaxJobsPerVisitor = 4;

    /// <summary>The limits are this much higher for small jobs, since a page's widgets send several at once.</summary>
    public const int SmallJobFactor = 8;

    public static readonly TimeSpan TimeSlice = TimeSpan.FromMilliseconds(500);

    private readonly int _fastSlots = slowSlots + 2;
    private readonly List<Job> _jobs = [];
    private readonly Lock _lock = new();

    /// <summary>Adds a job.</summary>
    /// <exception cref="QueueFullException">There's no room for it.</exception>
    public Job Add(Requester requester, CancellationTokenSource? preemption)
    {
        lock (_lock)
        {
            var job = new Job(this, requester, preemption);
            if (requester != Requester.Scoring)
            {
                ThrowIfFull(job);
            }

            _jobs.Add(job);
            Dispatch();
            return job;
        }
    }

    /// <summary>Queues a preempted job for the slow lane, once its first run has stopped.</summary>
    public void Requeue(Job job)
    {
        lock (_lock)
        {
            job.IsInSlowLane = true;
            job.Started = new(TaskCreationOptions.RunContinuationsAsynchronously);
            Dispatch();
        }
    }

    public void Remove(Job job)
    {
        lock (_lock)
        {
            if (!_jobs.Remove(job))
            {
                return;
            }

            job.SliceTimer?.Dispose();

            // Round robin: the visitor's other jobs in this lane go to the back.
            var others = _jobs.FindAll(
                other => other.Requester.Key == job.Requester.Key && other.IsInSlowLane == job.IsInSlowLane);
            _jobs.RemoveAll(others.Contains);
            _jobs.AddRange(others);
            Dispatch();
        }
    }

    /// <summary>Each class of job has its own limits, so searches can't lock out sliders or candidates.</summary>
    private void ThrowIfFull(Job job)
    {
        var requester = job.Requester;
        var factor = job.IsPreemptible ? 1 : SmallJobFactor;
        var similarJobs = _jobs.Where(other => other.IsPreemptible == job.IsPreemptible);
        var peers = similarJobs.Select(other => other.Requester)
            .Where(other => other.IsAssessment == requester.IsAssessment && other != Requester.Scoring)
            .ToList();
        var visitorJobCount = peers.Count(other => other.Visitor is not null && other.Visitor == requester.Visitor);
        if (visitorJobCount >= MaxJobsPerVisitor * factor)
        {
            throw new QueueFullException("We're still working on what you sent earlier. Try again in a few seconds.");
        }

        var networkJobCount = peers.Count(other => other.Network is not null && other.Network == requester.Network);
        if (peers.Count >= MaxJobs * factor || networkJobCount >= MaxJobsPerNetwork * factor)
        {
            throw new QueueFullException("Many people are waiting right now. Try again in a few seconds.");
        }
    }

    private void Dispatch()
    {
        var running = _jobs.FindAll(job => job.IsRunning);
        var waiting = _jobs.Where(job => !job.IsRunning);
        foreach (var job in waiting.OrderByDescending(job => job.Requester.IsAssessment))
        {
            if (!HasSlot(running, job.Requester, job.IsInSlowLane))
            {
                continue;
            }

            job.SliceTimer ??= time.CreateTimer(_ => EndSlice(job), null, TimeSlice, Timeout.InfiniteTimeSpan);
            job.Started.SetResult();
            running.Add(job);
        }
    }

    /// <summary>A visitor can hold one slot in each lane.</summary>
    private bool HasSlot(List<Job> running, Requester requester, bool isSlowLane)
    {
        var slots = isSlowLane ? slowSlots : _fastSlots;
        if (running.Count(job => job.IsInSlowLane == isSlowLane) >= slots)
        {
            return false;
        }

        return !running.Exists(job => job.IsInSlowLane == isSlowLane && job.Requester.Key == requester.Key);
    }

    private void EndSlice(Job job)
    {
        lock (_lock)
        {
            if (!_jobs.Contains(job))
            {
                return;
            }

            if (HasSlot(_jobs.FindAll(other => other.IsRunning), job.Requester, isSlowLane: true))
            {
                job.IsInSlowLane = true;
                Dispatch();
            }
            else
            {
                // Stopping it, instead of pausing it, frees its memory while it waits.
                job.Preemption?.Cancel();
            }
        }
    }
}
