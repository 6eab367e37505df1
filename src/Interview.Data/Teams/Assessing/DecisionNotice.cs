using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Assessing;

/// <summary>A team's decision message, as sent to the candidate.</summary>
public sealed record DecisionNotice(string Message, DateTimeOffset SentAt)
{
    /// <summary>The title of the interview's set, or null if the message is about the test.</summary>
    public string? InterviewTitle { get; init; }

    /// <summary>Loads the messages about the interviews that followed a test, newest first.</summary>
    internal static async Task<IReadOnlyList<DecisionNotice>> LoadForInterviews(
        InterviewDb db, CandidateRow? candidate, CancellationToken cancel)
    {
        if (candidate?.SessionId is null)
        {
            return [];
        }

        // An earlier release sent one message for both rounds, and the page already shows it for the test.
        return await (
            from row in db.LiveInterviews
            join set in db.QuestionSets on row.SetId equals set.Id
            where row.CandidateId == candidate.Id && row.DecisionMessage != null
            where row.DecisionSentAt != candidate.DecisionSentAt
            orderby row.DecisionSentAt descending
            select new DecisionNotice(row.DecisionMessage!, row.DecisionSentAt!.Value) { InterviewTitle = set.Title })
            .ToListAsync(cancel);
    }
}
