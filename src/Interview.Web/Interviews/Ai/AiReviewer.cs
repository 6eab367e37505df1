using Interview.Mocks.Conversation;
using Interview.Mocks.Prompts;
using Interview.Mocks.Verdicts;

namespace Interview.Web.Interviews.Ai;

/// <summary>Asks the configured model to find rubric evidence in a finished round.</summary>
/// <remarks>Reviews have a separate rate limit, so even a long round can be reviewed.</remarks>
internal sealed partial class AiReviewer(AiClient endpoint, AiRateLimiter limits, ILogger<AiReviewer> log)
{
    /// <summary>Reviews per hour for one visitor.</summary>
    public const int MaxPerVisitor = 10;

    /// <summary>Whether the operator has set up a model.</summary>
    public bool IsOn => endpoint.IsOn;

    /// <summary>Returns the model's findings that the transcript supports, or null if there are none.</summary>
    public async Task<ModelReview?> Review(Round round, HttpContext visitor, CancellationToken cancel)
    {
        if (!limits.Allow(visitor, AiRequestKind.Review))
        {
            return null;
        }

        var answer = await endpoint.RequestReview(ReviewPrompt.Build(round), cancel);
        if (answer is null)
        {
            return null;
        }

        var review = new AiReviewParser(round).Parse(answer);
        if (review is null)
        {
            LogUnusable(answer.Length);
        }

        return review;
    }

    [LoggerMessage(LogLevel.Warning, "The AI interviewer's review, of {Length} characters, has no evidence.")]
    private partial void LogUnusable(int length);
}
