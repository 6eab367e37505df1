using System.ComponentModel;
using System.Text.Json;
using Interview.Data.Hiring.Interviewing;

namespace Interview.Web.Hiring.Api;

/// <summary>A live interview.</summary>
internal sealed record ApiInterview(
    Guid Id,
    [property: Description("The ID of their invitation, if the interview followed a test.")] Guid CandidateId,
    [property: Description("The candidate's number instead, if they deleted their name.")] string Name,
    string? Email,
    Guid QuestionSetId,
    int SetVersion,
    [property: Description("Whether it talked through their test. An answer then has 1 point if they explained it.")]
    bool AboutTest,
    [property: Description("notStarted, running, ended, or canceled.")] string Status,
    [property: Description("When it started. Until then, when it was set up.")] DateTimeOffset Date,
    [property: Description("The interviewers whose scorecards are still due.")] IReadOnlyList<string> WaitingFor,
    IReadOnlyList<ApiScorecard> Scorecards,
    [property: Description("open, advance, or decline.")] string Decision,
    [property: Description("The candidate's page. It opens for members of your team.")] string ReportUrl)
{
    public static ApiInterview Create(LiveInterview interview, string reportUrl) => new(
        interview.Id,
        interview.Candidate.Id,
        interview.Candidate.Name,
        interview.Candidate.Email,
        interview.Set,
        interview.Version,
        interview.IsAboutTest,
        ToName(interview.Status),
        interview.At,
        [.. interview.Missing.Select(member => member.Email).OfType<string>()],
        [.. interview.Scorecards.Select(card => CreateScorecard(card, interview))],
        ToName(interview.Decision.GetValueOrDefault()),
        reportUrl);

    private static ApiScorecard CreateScorecard(Scorecard card, LiveInterview interview) => new(
        card.By,
        ToName(card.Recommendation),
        card.Summary,
        card.AmendedAt,
        [.. card.Answers.Zip(interview.Items, (answer, item) =>
            new ApiScorecardAnswer(item.Title, answer.GetPoints(item), item.Points, answer.Notes))]);

    private static string ToName(Enum value) => JsonNamingPolicy.CamelCase.ConvertName($"{value}");
}

/// <summary>One interviewer's evaluation.</summary>
internal sealed record ApiScorecard(
    [property: Description("Their email address, or null if their account was deleted.")] string? Interviewer,
    [property: Description("strongNo, no, yes, or strongYes.")] string Recommendation,
    string Summary,
    [property: Description("Null unless it was changed after it was submitted.")] DateTimeOffset? AmendedAt,
    IReadOnlyList<ApiScorecardAnswer> Answers);

/// <summary>An interviewer's evaluation of one answer.</summary>
internal sealed record ApiScorecardAnswer(
    [property: Description("The question's title.")] string Question,
    [property: Description("Null if the question wasn't scored.")] double? Points,
    double PointsPossible,
    string Notes);
