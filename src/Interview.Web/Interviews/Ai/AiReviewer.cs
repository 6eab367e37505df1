using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;
using Interview.Mocks.Verdicts;

namespace Interview.Web.Interviews.Ai;

/// <summary>Asks the configured model for its critique of a finished round.</summary>
/// <remarks>Reviews have a separate rate limit, so even a long round can be reviewed.</remarks>
internal sealed partial class AiReviewer(AiClient endpoint, AiRateLimiter limits, ILogger<AiReviewer> log)
{
    /// <summary>Reviews per hour for one visitor.</summary>
    public const int MaxPerVisitor = 10;

    /// <summary>Whether the operator has set up a model.</summary>
    public bool IsOn => endpoint.IsOn;

    /// <summary>Returns the model's critique, or null if it gave none.</summary>
    public async Task<ModelReview?> Review(SoloRound solo, HttpContext visitor, CancellationToken cancel)
    {
        if (!limits.Allow(visitor, AiRequestKind.Review))
        {
            return null;
        }

        var answer = await endpoint.RequestReview(CritiquePrompt.Build(solo), cancel);
        if (answer is null)
        {
            return null;
        }

        var review = new AiReviewParser(solo.Round).Parse(answer);
        if (review is not { Critique.IsEmpty: false })
        {
            LogUnusable(answer.Length);
            return null;
        }

        return review;
    }

    [LoggerMessage(LogLevel.Warning, "The AI interviewer's review, of {Length} characters, has no critique.")]
    private partial void LogUnusable(int length);
}
