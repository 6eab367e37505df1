using Interview.Data.Model;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Selects live interviews. A null value matches all of them.</summary>
/// <param name="Candidates">The IDs of candidates' records.</param>
public sealed record LiveInterviewFilter(Guid? Id = null, Guid? Set = null, IReadOnlyList<Guid>? Candidates = null)
{
    /// <summary>Whether to select only those that still need a scorecard.</summary>
    public bool IsAwaitingScorecards { get; init; }

    internal IQueryable<LiveInterviewRow> Apply(TeamContext context)
    {
        var rows = context.QueryInterviews()
            .Where(row => Id == null || row.Id == Id)
            .Where(row => Set == null || row.SetId == Set);
        if (Candidates is { } ids)
        {
            rows = rows.Where(row => ids.Contains(row.CandidateId));
        }

        if (IsAwaitingScorecards)
        {
            var missing = LiveInterviewPanels.QueryMissing(context);
            rows = rows.Where(row => row.CanceledAt == null && missing.Any(member => member.InterviewId == row.Id));
        }

        return rows;
    }
}
