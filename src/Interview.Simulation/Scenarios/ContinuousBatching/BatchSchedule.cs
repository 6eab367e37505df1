using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.ContinuousBatching;

/// <summary>When each request runs, and in which slot. In one step, every running request gets one token.</summary>
/// <remarks>
/// G.-I. Yu et al., "Orca: A Distributed Serving System for Transformer-Based Generative Models", OSDI 2022. All
/// requests are queued from the start, and the first in each batch has a long response.
/// </remarks>
public sealed class BatchSchedule
{
    public const double SecondsPerStep = 0.02;

    public BatchSchedule(Settings settings)
    {
        Slots = settings.Whole(ContinuousBatchingScenario.Slots);
        var isStatic = settings.Text(ContinuousBatchingScenario.Batching) == ContinuousBatchingScenario.Static;
        var freeAtStep = new int[Slots];
        var requests = ImmutableArray.CreateBuilder<BatchedRequest>();
        for (var number = 0; number < Slots * settings.Whole(ContinuousBatchingScenario.Batches); number++)
        {
            var isLong = number % Slots == 0;
            if (isStatic && isLong)
            {
                // The long request starts a new batch, which waits until every slot is free.
                Array.Fill(freeAtStep, freeAtStep.Max());
            }

            var slot = Array.IndexOf(freeAtStep, freeAtStep.Min());
            var tokens = settings.Whole(isLong ? ContinuousBatchingScenario.Long : ContinuousBatchingScenario.Short);
            requests.Add(new BatchedRequest(slot, freeAtStep[slot], tokens, isLong));
            freeAtStep[slot] += tokens;
        }

        Requests = requests.ToImmutable();
    }

    public int Slots { get; }

    /// <summary>The requests in arrival order, which is also their start order.</summary>
    public ImmutableArray<BatchedRequest> Requests { get; }

    public int Steps => Requests.Max(request => request.End);

    public int Tokens => Requests.Sum(request => request.Tokens);

    /// <summary>The step in which the last request starts, which empties the queue.</summary>
    public int LastStart => Requests[^1].Start;

    /// <summary>The tokens that empty slots could have produced while a request was waiting.</summary>
    public int Wasted =>
        (Slots * LastStart) - Requests.Sum(request => Math.Min(request.End, LastStart) - request.Start);
}

/// <summary>A request, and the step in which it gets its slot.</summary>
public sealed record BatchedRequest(int Slot, int Start, int Tokens, bool IsLong)
{
    public int End => Start + Tokens;
}
