using System.Collections.Immutable;
using Interview.Data.Emails;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Records;

/// <summary>A live interview in a candidate's file.</summary>
/// <param name="Decisions">Its decisions, the oldest first.</param>
/// <param name="Message">The time and text of the decision message sent to the candidate, if any.</param>
public sealed record CandidateFileInterview(
    LiveInterview Interview, ImmutableArray<DecisionEntry> Decisions, (DateTimeOffset At, string? Text)? Message)
{
    /// <summary>Loads a record's interviews. In a candidate's own download, each waits for its own decision.</summary>
    internal static async Task<List<CandidateFileInterview>> Load(
        TeamContext context, CandidateRow record, CandidateFileView view, CancellationToken cancel)
    {
        var query = context.Db.LiveInterviews.Where(row => row.CandidateId == record.Id);
        if (view.IsSelfService)
        {
            query = query.Where(row => row.DecisionSentAt != null)
                .Where(row => row.SentDecision == row.Decision || row.DecisionEmailState == EmailState.Sent);
        }

        var rows = await query.ToDictionaryAsync(row => row.Id, cancel);
        var interviews = await new LiveInterviewReader(context, ungraded: [], unscored: []).Load(query, cancel);
        var entries = new List<CandidateFileInterview>();
        foreach (var interview in interviews.Where(interview => rows.ContainsKey(interview.Id)))
        {
            var row = rows[interview.Id];
            var history = await InterviewDecisions.LoadHistory(context.Db, row.Id, cancel);
            history.Reverse();
            var entry = new CandidateFileInterview(
                interview, [.. history], row.DecisionSentAt is { } sentAt ? (sentAt, row.DecisionMessage) : null);
            if (view.IsSelfService)
            {
                entry = entry.OmitAfter(row.DecisionSentAt!.Value);
            }

            entries.Add(view.NamesMembers ? entry : entry.OmitNames());
        }

        return entries;
    }

    private CandidateFileInterview OmitAfter(DateTimeOffset sentAt) => this with
    {
        Interview = Interview with
        {
            Decision = Interview.SentDecision,
            Scorecards = Interview.Scorecards.RemoveAll(card => (card.AmendedAt ?? card.SubmittedAt) > sentAt),
        },
        Decisions = Decisions.RemoveAll(entry => entry.At > sentAt),
    };

    /// <summary>The candidate's copy names neither members nor questions.</summary>
    private CandidateFileInterview OmitNames() => this with
    {
        Interview = Interview with
        {
            Items = [.. Interview.Items.Select(
                (item, index) => item with { Title = $"Question {index + 1}", RunChange = null })],
            Scorecards = [.. Interview.Scorecards.Select(scorecard => scorecard with { By = null })],
            Panel = [],
        },
        Decisions = [.. Decisions.Select(entry => entry with { By = null })],
    };
}
