namespace Interview.Data.Model;

/// <summary>Links a mock to a candidate's report. The table is empty once the database is upgraded.</summary>
internal sealed class CandidateInterviewRow
{
    public required Guid CandidateId { get; init; }

    /// <summary>The interview; it belongs to one candidate at most.</summary>
    public required Guid SessionId { get; init; }

    /// <summary>The member who interviews.</summary>
    public required Guid InterviewerId { get; init; }

    /// <summary>The interviewer's notes for the report; may be empty.</summary>
    public string Notes { get; init; } = "";

    /// <summary>Grades for the follow-up questions on the candidate's own answers, as JSON, or null if none.</summary>
    public string? OpenerMarks { get; init; }
}
