using Interview.Data.Emails;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Messages;

/// <summary>The last message about the decision on a test or an interview. Without one, all values are null.</summary>
internal sealed record ToldDecision(Decision? Decision, string? Message, DateTimeOffset? At, EmailState? Email)
{
    public static ToldDecision None { get; } = new(Decision: null, Message: null, At: null, Email: null);

    public bool IsQueued => Email is EmailState.Waiting or EmailState.Delayed;

    /// <summary>Reads the tests by candidate, except those of people who have deleted their data.</summary>
    public static Task<Dictionary<Guid, Stage>> ReadForTests(InterviewDb db) => db.Candidates
        .Where(row => row.Name != null)
        .Select(row => new Stage(
            row.Id,
            row.Decision,
            new ToldDecision(row.SentDecision, row.DecisionMessage, row.DecisionSentAt, row.DecisionEmailState)))
        .ToDictionaryAsync(stage => stage.Id);

    /// <summary>Reads the interviews, except those of people who have deleted their data.</summary>
    public static Task<Dictionary<Guid, Stage>> ReadForInterviews(InterviewDb db) => db.LiveInterviews
        .Where(row => db.Candidates.Any(candidate => candidate.Id == row.CandidateId && candidate.Name != null))
        .Select(row => new Stage(
            row.Id,
            row.Decision,
            new ToldDecision(row.SentDecision, row.DecisionMessage, row.DecisionSentAt, row.DecisionEmailState)))
        .ToDictionaryAsync(stage => stage.Id);

    /// <summary>A test or an interview. Its decision may have changed since its message.</summary>
    internal sealed record Stage(Guid Id, Decision Decision, ToldDecision Told);
}
