using Interview.Data.Emails;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>A team's message on the candidate's page. It's there only while its decision stands.</summary>
public sealed record DecisionNotice(string Message, DateTimeOffset SentAt)
{
    /// <summary>Whether a mail server accepted it, too.</summary>
    public bool IsEmailed { get; init; }

    /// <summary>The title of the interview's set, or null if the message is about the test.</summary>
    public string? InterviewTitle { get; init; }

    /// <summary>Returns the message about a test, if any.</summary>
    internal static DecisionNotice? FromTest(CandidateRow? candidate)
    {
        if (candidate is not { DecisionMessage: { } message, DecisionSentAt: { } sentAt }
            || candidate.SentDecision != candidate.Decision)
        {
            return null;
        }

        return new DecisionNotice(message, sentAt) { IsEmailed = candidate.DecisionEmailState == EmailState.Sent };
    }

    /// <summary>Loads the messages about the interviews that followed a test, newest first.</summary>
    internal static async Task<IReadOnlyList<DecisionNotice>> LoadForInterviews(
        InterviewDb db, CandidateRow? candidate, CancellationToken cancel)
    {
        if (candidate?.SessionId is null)
        {
            return [];
        }

        // An earlier release sent one message for both stages, and the page already shows it for the test.
        var shownAt = FromTest(candidate)?.SentAt;
        return await (
            from row in db.LiveInterviews
            join set in db.QuestionSets on row.SetId equals set.Id
            where row.CandidateId == candidate.Id && row.DecisionMessage != null
            where row.SentDecision == row.Decision && row.DecisionSentAt != shownAt
            orderby row.DecisionSentAt descending
            select new DecisionNotice(row.DecisionMessage!, row.DecisionSentAt!.Value)
            {
                IsEmailed = row.DecisionEmailState != null && row.DecisionEmailState == EmailState.Sent,
                InterviewTitle = set.Title,
            }).ToListAsync(cancel);
    }
}
