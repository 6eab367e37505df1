using Interview.Data.Model;

namespace Interview.Data.Teams.Messages;

/// <summary>An interview, and the ways in which its decision can reach the candidate.</summary>
internal sealed class InterviewRecipient
{
    public required LiveInterviewRow Interview { get; init; }

    public required CandidateRow Record { get; init; }

    /// <summary>The record's address, or else that of a record that it was merged with, if any.</summary>
    public required string? Email { get; init; }

    /// <summary>Whether the interview followed a test, whose last page can show the message.</summary>
    /// <remarks>The interview's own page can't, because interviewers who owe a scorecard have its link.</remarks>
    public required bool HasPage { get; init; }

    /// <summary>Leaves out canceled interviews, and candidates who withdrew.</summary>
    public static IQueryable<InterviewRecipient> Query(TeamContext work, IQueryable<LiveInterviewRow> interviews) =>
        from interview in interviews
        join record in work.Db.Candidates on interview.CandidateId equals record.Id
        where interview.CanceledAt == null && record.Name != null
        let mergedEmail = (
            from link in work.Db.CandidateLinks
            join otherLink in work.Db.CandidateLinks on link.PersonId equals otherLink.PersonId
            join other in work.Db.Candidates on otherLink.CandidateId equals other.Id
            where link.CandidateId == record.Id && other.Email != null && other.Email != ""
            orderby other.Id descending
            select other.Email).FirstOrDefault()
        select new InterviewRecipient
        {
            Interview = interview,
            Record = record,
            Email = record.Email == "" ? mergedEmail : record.Email,
            HasPage = record.KeyHash != null && record.SessionId != null,
        };

    public DecidedCandidate ToDecidedCandidate() =>
        new(Interview.Id, Record.Name!, Interview.Decision, GetSentDecision())
        {
            HasEmail = Email is not null,
            HasPage = HasPage,
            MayAlreadyKnow = Interview.HasLegacyDecision,
        };

    private SentDecision? GetSentDecision()
    {
        if (Interview is not { SentDecision: { } sent, DecisionMessage: { } message, DecisionSentAt: { } sentAt })
        {
            return null;
        }

        return new SentDecision(sent, message, sentAt, Interview.DecisionEmailState);
    }
}
