using Interview.Mocks.Ai;
using Interview.Playback.Formatting;

namespace Interview.Web.Interviews.Ai;

/// <summary>The model's health, as this node last saw it.</summary>
internal sealed record AiStatus
{
    /// <summary>Even a good model has a line rejected now and then.</summary>
    private const int MaxRejectedTurns = 3;

    /// <summary>About 16,000 tokens, the smallest context that the manual allows.</summary>
    private const int RequiredPromptWords = 11_000;

    /// <summary>How long the latest turn took, or null before the first.</summary>
    public TimeSpan? Latency { get; init; }

    /// <summary>Whether the reply to the latest turn or warm-up wasn't in the requested format.</summary>
    public bool IsReplyMalformed { get; init; }

    /// <summary>The number of consecutive turns whose reply failed validation.</summary>
    public int RejectedTurns { get; init; }

    public string Summary => this switch
    {
        { Error: not null, IsContextExceeded: false } => "not answering",
        { IsContextExceeded: true } or { OversizedPromptWords: not null } => "context too small",
        { IsReplyMalformed: true } or { RejectedTurns: >= MaxRejectedTurns } => "replies are unusable",
        { Latency: { } latency } => $"answered in {Numbers.FormatCount(latency.TotalMilliseconds)} ms",
        _ => "warming up",
    };

    /// <summary>What keeps the model from being used, if anything.</summary>
    public string? Problem => this switch
    {
        { Error: not null } => Error,
        { OversizedPromptWords: not null } => "Longer conversations don't fit. Raise the model's context length.",
        { IsReplyMalformed: true } =>
            "The model's reply wasn't in the requested format. If this keeps happening, use a more capable model.",
        { RejectedTurns: >= MaxRejectedTurns } =>
            $"The app rejected the model's last {RejectedTurns} replies, and logged why. Use a more capable model.",
        _ when Latency > AiClient.TurnTimeout =>
            $"The model {Summary}, but a follow-up waits only {AiClient.TurnTimeout.Seconds} seconds. If this keeps "
            + "happening, use a faster model. For one that always reasons, set Interviewer:ReasoningEffort to low.",
        _ => null,
    };

    private string? Error { get; init; }

    private bool IsContextExceeded { get; init; }

    /// <summary>The shortest prompt that should have fit, but didn't. A shorter one can't clear the problem.</summary>
    private int? OversizedPromptWords { get; init; }

    public AiStatus WithResult(ChatResult result, int promptWords) => this with
    {
        Error = result.Error,
        IsContextExceeded = result.IsContextExceeded,
        OversizedPromptWords = ComputeOversizedPromptWords(result, promptWords),
    };

    private int? ComputeOversizedPromptWords(ChatResult result, int promptWords)
    {
        if (result.IsContextExceeded && promptWords < (OversizedPromptWords ?? RequiredPromptWords))
        {
            return promptWords;
        }

        var isResolved = result.Error is null && promptWords >= OversizedPromptWords;
        return isResolved ? null : OversizedPromptWords;
    }
}
