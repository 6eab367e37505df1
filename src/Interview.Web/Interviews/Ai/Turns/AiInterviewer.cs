using Interview.Mocks.Conversation;
using Interview.Mocks.Prompts;
using Interview.Mocks.Rounds;

namespace Interview.Web.Interviews.Ai.Turns;

/// <summary>
/// Lets the operator's model decide what the interviewer says next. The rules propose a line for each turn, which is
/// the fallback when the model is slow, unavailable, or incoherent.
/// </summary>
internal sealed partial class AiInterviewer(
    AiClient endpoint,
    AiWarmUpService warmUp,
    AiRateLimiter limits,
    IHttpContextAccessor accessor,
    TimeProvider time,
    ILogger<AiInterviewer> log)
{
    /// <summary>After this many consecutive failures, the rules take over for a while.</summary>
    private const int MaxFailures = 3;

    private static readonly TimeSpan BreakDuration = TimeSpan.FromMinutes(5);

    public bool IsOn => endpoint.IsOn;

    private HttpContext Visitor => accessor.HttpContext ?? new DefaultHttpContext();

    /// <summary>Starts loading the model for a round, unless that has already happened.</summary>
    public void StartWarmUp(Round round) => _ = warmUp.WarmUp(round, Visitor);

    /// <summary>Returns the interviewer's next turn, from the model or else from the rules.</summary>
    /// <param name="events">The turn that the rules propose.</param>
    public async Task<NewMockEvent[]> Decide(Round round, NewMockEvent[] events, CancellationToken cancel)
    {
        var proposal = new TurnProposal(round, events);
        var wantsModel = IsOn && proposal.Occasion is not null && !IsCircuitOpen(round);
        if (!wantsModel || !limits.Allow(Visitor))
        {
            return events;
        }

        var elapsed = MockTimes.Compute(round.Session, time.GetUtcNow()).Total;
        var answer = await endpoint.RequestTurn(TurnPrompt.Build(round, proposal, elapsed), cancel);
        if (answer is null && warmUp.IsWarmingUp(round))
        {
            // A model that's still loading shouldn't trip the circuit breaker.
            return events;
        }

        var decision = TurnDecision.Parse(answer ?? "");
        var fault = decision is null ? "isn't a valid decision" : TurnValidator.FindError(decision, round, proposal);
        if (fault is not null)
        {
            if (answer is not null)
            {
                LogUnusable(fault);
                endpoint.RecordRejectedTurn();
            }

            return WithSource(events, TurnSource.Fallback);
        }

        endpoint.RecordAcceptedTurn();
        return WithSource(proposal.Apply(decision!), TurnSource.Model);
    }

    private bool IsCircuitOpen(Round round)
    {
        var recentAttempts = round.Lines.Where(line => line.Cue?.Lead is TurnSource.Model or TurnSource.Fallback)
            .TakeLast(MaxFailures)
            .ToList();
        var failureCount = recentAttempts.Count(line => line.Cue!.Lead == TurnSource.Fallback);
        return failureCount == MaxFailures && time.GetUtcNow() - recentAttempts[^1].Event.At < BreakDuration;
    }

    /// <summary>A turn's first remark records who decided it.</summary>
    private static NewMockEvent[] WithSource(NewMockEvent[] events, TurnSource lead)
    {
        var remarkIndex = Array.FindIndex(events, mockEvent => mockEvent.Kind == MockEventKind.Remarked);
        NewMockEvent[] marked = [.. events];
        if (remarkIndex >= 0)
        {
            var (cue, words) = Cue.Parse(events[remarkIndex].Text);
            marked[remarkIndex] = (cue with { Lead = lead }).Say(words);
        }

        return marked;
    }

    [LoggerMessage(LogLevel.Warning, "The AI interviewer's answer {Fault}, so the rule-based interviewer replied.")]
    private partial void LogUnusable(string fault);
}
