using Interview.Data.Emails;
using Interview.Data.Model;
using Interview.Data.Teams.Reports;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Messages;

/// <summary>The last message about the decision on a test or an interview. Without one, all values are null.</summary>
internal sealed record ToldDecision(Decision? Decision, string? Message, DateTimeOffset? At, EmailState? Email)
{
    public static ToldDecision None { get; } = new(Decision: null, Message: null, At: null, Email: null);

    public bool IsQueued => Email is EmailState.Waiting or EmailState.Delayed;

    /// <summary>Reads the tests that have a decision or a message, by candidate.</summary>
    public static Task<Dictionary<Guid, ToldDecision>> ReadForTests(InterviewDb db) => db.Candidates
        .Where(row => row.Name != null && (row.Decision != Teams.Reports.Decision.Open || row.SentDecision != null))
        .Select(row => KeyValuePair.Create(
            row.Id,
            new ToldDecision(row.SentDecision, row.DecisionMessage, row.DecisionSentAt, row.DecisionEmailState)))
        .ToDictionaryAsync(round => round.Key, round => round.Value);

    /// <summary>Reads the interviews that have a decision or a message.</summary>
    public static Task<Dictionary<Guid, ToldDecision>> ReadForInterviews(InterviewDb db) => db.LiveInterviews
        .Where(row => row.Decision != Teams.Reports.Decision.Open || row.SentDecision != null)
        .Where(row => db.Candidates.Any(candidate => candidate.Id == row.CandidateId && candidate.Name != null))
        .Select(row => KeyValuePair.Create(
            row.Id,
            new ToldDecision(row.SentDecision, row.DecisionMessage, row.DecisionSentAt, row.DecisionEmailState)))
        .ToDictionaryAsync(round => round.Key, round => round.Value);
}
