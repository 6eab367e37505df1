using System.Net;
using Interview.Web.Shared.Scheduling;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Interview.Web.UnitTests.Shared.Scheduling;

public sealed class JobQueueTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly JobQueue _queue;

    public JobQueueTests()
    {
        _queue = new JobQueue(slowSlots: 1, _time);
    }

    [Fact]
    public void A_visitor_waits_for_their_own_job_for_one_slice_and_others_do_not_wait()
    {
        Add(new("ada"));
        var second = Add(new("ada"));

        Assert.True(Add(new("bob")).IsRunning);
        Assert.False(second.IsRunning);
        _time.Advance(JobQueue.TimeSlice);
        Assert.True(second.IsRunning);
    }

    [Fact]
    public void A_new_job_starts_immediately_however_many_long_ones_are_queued()
    {
        var heavy = Enumerable.Range(0, 20).Select(number => AddLong(new($"{number}"))).ToList();

        Assert.Same(heavy[0], Assert.Single(heavy, job => job.IsRunning));
        Assert.False(heavy[0].Preemption!.IsCancellationRequested);
        Assert.True(Add(new("small")).IsRunning);
    }

    [Fact]
    public void Assessments_go_first_and_then_visitors_take_turns()
    {
        Requester[] arrivals =
            [new("ada"), new("ada"), new("ada"), new("bob"), new("bob"), new("candidate") { IsAssessment = true }];
        var jobs = arrivals.Select(AddLong).ToList();
        var order = new List<string?>();

        while (jobs.Count > 0)
        {
            using var running = Assert.Single(jobs, job => job.IsRunning);
            order.Add(running.Requester.Visitor);
            jobs.Remove(running);
        }

        Assert.Equal(["ada", "candidate", "bob", "ada", "bob", "ada"], order);
    }

    [Theory]
    [InlineData("same", null, JobQueue.MaxJobsPerVisitor, "We're still working")]
    [InlineData(null, "203.0.113.7", JobQueue.MaxJobsPerNetwork, "Many people are waiting")]
    public void Neither_one_visitor_nor_one_network_can_fill_it(
        string? visitor, string? network, int limit, string message)
    {
        var jobs = Enumerable.Range(0, limit).Select(number => Add(new(visitor ?? $"{number}", network))).ToList();
        var late = new Requester(visitor ?? "late", network);

        var refusal = Assert.Throws<QueueFullException>(() => Add(late));
        Assert.StartsWith(message, refusal.Message, StringComparison.Ordinal);
        Assert.Null(Record.Exception(() => Add(new("someone else", "203.0.113.8"))));
        jobs[0].Dispose();
        Assert.Null(Record.Exception(() => Add(late)));
    }

    [Fact]
    public void Newcomers_in_one_classroom_do_not_count_as_one_visitor()
    {
        var request = new DefaultHttpContext { Connection = { RemoteIpAddress = IPAddress.Loopback } };

        Assert.All(Enumerable.Range(0, 20), _ => Assert.Null(Record.Exception(() => Add(Requester.From(request)))));
    }

    [Fact]
    public void A_full_queue_still_takes_sliders_candidates_and_any_amount_of_scoring()
    {
        for (var number = 0; number < JobQueue.MaxJobs; number++)
        {
            AddLong(new($"{number}"));
            AddLong(Requester.Scoring);
        }

        Assert.Throws<QueueFullException>(() => Add(new("late")));
        Assert.True(_queue.Add(new("slider"), preemption: null).IsRunning);
        Assert.True(Add(new("candidate") { IsAssessment = true }).IsRunning);
        Assert.True(Add(Requester.Scoring).IsRunning);
    }

    private Job Add(Requester requester) => _queue.Add(requester, new CancellationTokenSource());

    private Job AddLong(Requester requester)
    {
        var job = Add(requester);
        _time.Advance(JobQueue.TimeSlice);
        if (job.Preemption!.IsCancellationRequested)
        {
            _queue.Requeue(job);
        }

        return job;
    }
}
