using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Everything in an attempt's result that can change, apart from its answers.</summary>
internal sealed record AttemptVersion(
    Guid Session, string? Name, string? Email, string? ExternalId, Decision? Decision, Decision? SentDecision)
{
    private string Grades { get; init; } = "";

    /// <summary>Changes when the attempt continues after an outage or a reopening.</summary>
    private DateTimeOffset? Deadline { get; init; }

    private int? ReopenedMinutes { get; init; }

    public static AttemptVersion Of(GradedAttempt attempt)
    {
        var row = attempt.Candidate;
        var reviews = attempt.Metadata.Reviews.Select(
            review => (review.Reviewer, RubricGrade.Serialize(review.Grades)));
        return new(attempt.Session, row?.Name, row?.Email, row?.ExternalId, row?.Decision, row?.SentDecision)
        {
            Grades = FormatGrades(reviews),
            Deadline = attempt.Metadata.Deadline,
            ReopenedMinutes = row?.ReopenedMinutes,
        };
    }

    /// <summary>Lists the versions of all finished attempts. It reads no answers.</summary>
    public static async Task<List<AttemptVersion>> List(
        InterviewDb db, Guid assessment, DateTimeOffset now, CancellationToken cancel)
    {
        var versions = await (
            from session in GradedAttempts.QueryFinished(db, assessment, now)
            from row in db.Candidates.Where(candidate => candidate.SessionId == session.Id).DefaultIfEmpty()
            select new AttemptVersion(session.Id, row.Name, row.Email, row.ExternalId, row.Decision, row.SentDecision)
            {
                Deadline = session.Deadline,
                ReopenedMinutes = row.ReopenedMinutes,
            }).ToListAsync(cancel);
        var reviews = await (
            from candidate in db.Candidates
            join review in db.Reviews on candidate.Id equals review.CandidateId
            where candidate.AssessmentId == assessment
            select new { candidate.SessionId, review.ReviewerId, review.Grades }).ToListAsync(cancel);
        var grades = reviews.ToLookup(review => review.SessionId, review => (review.ReviewerId, review.Grades));
        return versions.ConvertAll(version => version with { Grades = FormatGrades(grades[version.Session]) });
    }

    private static string FormatGrades(IEnumerable<(Guid Reviewer, string Grades)> reviews) =>
        string.Concat(reviews.OrderBy(review => review.Reviewer));
}
