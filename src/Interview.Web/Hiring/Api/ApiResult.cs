using System.ComponentModel;
using Interview.Data.Hiring.Reports;
using Interview.Questions;
using Interview.Web.Hiring.Reports;

namespace Interview.Web.Hiring.Api;

/// <summary>A candidate's assessment result.</summary>
internal sealed record ApiResult(
    Guid CandidateId,
    [property: Description("Your own ID for the candidate, or null.")] string? ExternalId,
    [property: Description("The candidate's number within the assessment, starting at 1.")] int Number,
    [property: Description("Null if the candidate deleted it.")] string? Name,
    [property: Description("Null if the candidate deleted it.")] string? Email,
    [property: Description("Whether every answer is fully graded. Don't decide before that.")] bool IsFinal,
    double Points,
    [property: Description("The maximum points for the graded answers.")] double PointsPossible,
    [property: Description("Where the points would likely settle with more questions like these.")] double? LikelyFrom,
    double? LikelyTo,
    [property: Description("Whether a reviewer still has to grade an answer.")] bool NeedsReview,
    [property: Description(
        "above, close (too close to call), or below. Null without a passing score, or before it's final.")]
    string? Group,
    [property: Description("The latest on the test or its interviews: open, advance, or decline.")] string Decision,
    IReadOnlyList<ApiTopic> Topics,
    [property: Description("The candidate's report. It opens for members of your team.")] string ReportUrl,
    DateTimeOffset StartedAt,
    DateTimeOffset FinishedAt)
{
    public static ApiResult Of(CandidateResult result, QuestionBank bank, string report)
    {
        var candidate = result.Candidate;
        var topics = result.Topics
            .Select(topic => new ApiTopic(topic.Topic, bank.GetTopicName(topic.Topic), topic.Points, topic.Highest));
        return new(
            candidate.Id,
            result.ExternalId,
            candidate.Number,
            candidate.Name,
            result.Email,
            candidate.IsFinal,
            candidate.Points,
            candidate.Highest,
            candidate.LikelyPoints?.Low,
            candidate.LikelyPoints?.High,
            candidate.NeedsReview,
            candidate is { IsFinal: true, Group: { } group } ? $"{group}".ToLowerInvariant() : null,
            $"{candidate.Decision}".ToLowerInvariant(),
            [.. topics],
            report,
            result.Time.StartedAt,
            result.Time.EndedAt);
    }
}

/// <summary>A candidate's result in one topic.</summary>
internal sealed record ApiTopic(
    [property: Description("Such as replication/quorum.")] string Id,
    string Title,
    double Points,
    double PointsPossible);
