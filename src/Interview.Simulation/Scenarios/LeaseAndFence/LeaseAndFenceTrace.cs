using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>Builds the chronological trace of two leaseholders.</summary>
internal sealed class LeaseAndFenceTrace
{
    private const int Locks = 0;
    private const int A = 1;
    private const int B = 2;
    private const int Storage = 3;

    private readonly LeaseStory _story;
    private readonly TraceBuilder _trace = new(
    [
        new Lane(LeaseLanes.Locks, "lock service"),
        new Lane(LeaseLanes.A, "client"),
        new Lane(LeaseLanes.B, "client"),
        new Lane(LeaseLanes.Storage, "storage"),
    ]);

    private LeaseAndFenceTrace(LeaseStory story)
    {
        _story = story;
    }

    public static Trace Build(LeaseStory story)
    {
        var run = new LeaseAndFenceTrace(story);
        run.Grant(A, LeaseStory.TokenOfA);
        var leaseRequest = run._trace.Add(B, TraceEventKind.Send, "B asks for the lease.");
        run._trace.Receive(Locks, leaseRequest, "The lock service makes B wait.");
        run.AddEvents();
        return run._trace.Build();
    }

    /// <summary>Merges lease and pause events with storage requests by time. Ties keep the order below.</summary>
    private void AddEvents()
    {
        var events = ListEventsOfA();
        if (_story.GrantOfBMs <= _story.HorizonMs)
        {
            events.Add((_story.GrantOfBMs, () => Grant(B, LeaseStory.TokenOfB)));
        }

        events.AddRange(_story.Steps.Select(step => (step.AtMs, (Action)(() => Ask(step)))));
        foreach (var (atMs, addToTrace) in events.OrderBy(item => item.AtMs))
        {
            _trace.AtMicroseconds = 1000 * atMs;
            addToTrace();
        }

        _trace.AtMicroseconds = 1000 * _story.HorizonMs;
        _trace.Add(Storage, TraceEventKind.Local, $"At the end, storage has the value from {_story.Stored}.");
    }

    private List<(long AtMs, Action AddToTrace)> ListEventsOfA()
    {
        List<(long AtMs, Action AddToTrace)> events = [];
        for (var renewal = 1; _story.Granted.RenewalAt(renewal) <= _story.Last.GrantedAtMs; renewal++)
        {
            events.Add((_story.Granted.RenewalAt(renewal), Renew));
        }

        if (_story.Crashes)
        {
            events.Add((_story.PausedAtMs, () => _trace.Add(A, TraceEventKind.Crash, "A crashes.")));
        }

        if (_story.Rechecks)
        {
            events.Add((_story.PausedAtMs, Recheck));
        }

        if (_story.WriteOfAMs > _story.PausedAtMs && !_story.GivesUp)
        {
            events.Add(
                (_story.PausedAtMs, () => _trace.Add(A, TraceEventKind.Pause, "A pauses without knowing it.")));
            events.Add((_story.WriteOfAMs, () => _trace.Add(
                A, TraceEventKind.Resume, "A resumes as if no time had passed and does not check the lease.")));
        }

        return events;
    }

    private void Grant(int client, long token)
    {
        var name = LeaseStory.GetName(token);
        _trace.AtMicroseconds ??= 0;
        if (client == B)
        {
            _trace.Add(Locks, TraceEventKind.Timer, "A's lease expires.");
            if (_story.Precaution == LeaseAndFenceScenario.Revoke)
            {
                _trace.Add(Locks, TraceEventKind.Local, "The lock service revokes token 33. Storage never asks it.");
            }
        }

        var sent = _trace.Add(
            Locks, TraceEventKind.Send, $"The lock service grants the lease to {name}, token {token}.");
        _trace.Receive(client, sent, $"{name} has the lease.", new StateChange("token", $"{token}"));
    }

    private void Renew()
    {
        var sent = _trace.Add(A, TraceEventKind.Send, "A renews its lease.");
        _trace.SetData(new LeaseEvent.Renewal());
        _trace.Receive(Locks, sent, "The lock service resets A's TTL.");
    }

    private void Recheck()
    {
        var asked = _trace.Add(A, TraceEventKind.Send, "A asks whether token 33 is still current.");
        _trace.SetData(new LeaseEvent.Check());
        _trace.Receive(Locks, asked, "The lock service looks up the lease of A.");
        var answered = _trace.Add(Locks, TraceEventKind.Send, "The lock service answers A.");
        _trace.Receive(A, answered, _story.GivesUp ? "The lease is over, so A stops." : "The token is current.");
    }

    private void Ask(StorageStep step)
    {
        var client = step.Token == LeaseStory.TokenOfA ? A : B;
        var name = LeaseStory.GetName(step.Token);
        var request = step.Kind switch
        {
            StorageStepKind.Announce => "shows its token to storage",
            StorageStepKind.Read => "reads from storage",
            _ => "writes to storage",
        };
        var sent = _trace.Add(client, TraceEventKind.Send, $"{name} {request}, token {step.Token}.");
        _trace.SetData(new LeaseEvent.Request(step.Kind, step.Token));
        _trace.Receive(Storage, sent, Answer(step, name), Changes(step));
        if (step.Kind == StorageStepKind.Write)
        {
            _trace.SetData(new LeaseEvent.WriteResult(step.Applied));
        }

        if (step.IsOutOfOrder)
        {
            _trace.Add(Storage, TraceEventKind.Violation, "Storage has applied token 33 after token 34.");
        }

        if (step.Loses is { } lost)
        {
            _trace.Add(
                Storage, TraceEventKind.Violation,
                $"The write from {lost} is gone: {name} wrote without having read it.");
        }
    }

    private static ImmutableArray<StateChange> Changes(StorageStep step)
    {
        if (step.After == step.Before)
        {
            return [];
        }

        return
        [
            new StateChange("value", step.After.Value ?? "nothing"),
            new StateChange("highest token", $"{step.After.HighestToken}"),
        ];
    }

    private static string Answer(StorageStep step, string name) => step switch
    {
        { Kind: StorageStepKind.Announce } => "Storage records the token.",
        { Kind: StorageStepKind.Read } => $"Storage shows {name} {LeaseText.ValueOf(step.Before.Value)}.",
        { Applied: true } => $"Storage applies the write from {name}.",
        _ => $"Storage rejects token {step.Token}: it has seen token {step.Before.HighestToken}.",
    };
}
