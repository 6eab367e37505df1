using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.People;

/// <summary>Turns candidates' records into the profiles that one member may see.</summary>
/// <param name="ungraded">The records whose tests the member still has to grade.</param>
/// <param name="unscored">The records of the people whom the member still has to score.</param>
internal sealed class ProfileReader(
    TeamContext context, Dictionary<Guid, ProfileReader.Row> rows, HashSet<Guid> ungraded, HashSet<Guid> unscored)
{
    private bool CanCurate => context.Role.Allows(TeamRight.Curate);

    public static async Task<ProfileReader> Load(
        TeamContext context, IQueryable<CandidateRow> candidates, WrittenAnswers written, CancellationToken cancel)
    {
        var interviewRows = await context.QueryInterviews()
            .Where(interview => candidates.Any(row => row.Id == interview.CandidateId))
            .Select(interview => new { interview.CandidateId, IsCanceled = interview.CanceledAt != null })
            .ToListAsync(cancel);
        var interviews = interviewRows.ToLookup(interview => interview.CandidateId);
        var rows = await Query(context, candidates.Where(row => !row.IsColleague)).ToListAsync(cancel);
        return new ProfileReader(
            context,
            rows.ToDictionary(row => row.Record.Id, row => row with
            {
                Record = row.Record with
                {
                    InterviewCount = interviews[row.Record.Id].Count(interview => !interview.IsCanceled),
                },
                HasInterviews = interviews.Contains(row.Record.Id),
            }),
            await written.ListBlindCandidates(context, candidates, cancel),
            await LiveInterviewPanels.ListUnscoredCandidates(context, cancel));
    }

    /// <summary>Lists a person's profile, plus an anonymous one for each test that the member grades blind.</summary>
    public List<CandidateProfile> ListProfiles(List<Guid> person)
    {
        var visible = person.Select(id => rows.GetValueOrDefault(id)).OfType<Row>().Where(IsVisible)
            .OrderByDescending(row => row.Record.Id)
            .Select(ToRecord)
            .ToList();
        var anonymous = visible.FindAll(record => IsAnonymous(record.Id));
        var identified = visible.FindAll(record => !IsAnonymous(record.Id));
        var profiles = anonymous.ConvertAll(record => new CandidateProfile([record]));
        if (identified.Count > 0)
        {
            profiles.Add(new CandidateProfile([.. identified]));
        }

        return profiles;
    }

    private static IQueryable<Row> Query(TeamContext context, IQueryable<CandidateRow> candidates) =>
        from invitation in InvitationRecord.Query(context.Db, candidates, context.Now)
        join assessment in context.Db.Assessments on invitation.Row.AssessmentId equals assessment.Id
        select new Row(new CandidateRecord(
            invitation.Row.Id, assessment.Id, invitation.Row.Number, invitation.Row.Name, assessment.Terms.KeepUntil)
        {
            Email = invitation.Row.Email == "" ? null : invitation.Row.Email,
            TestTitle = assessment.IsInterviewOnly ? null : assessment.Terms.Title,
            Status = invitation.Status,
            HasResult = invitation.Session!.FinishedAt != null || invitation.Session.Deadline <= context.Now,
            HasUnprovenEmail = invitation.Row.IsFromOpenLink && !invitation.Row.IsEmailProven,
            Decision = assessment.IsInterviewOnly ? Decision.Open : invitation.Row.Decision,
            HasDecisions = context.Db.Decisions.Any(decision => decision.CandidateId == invitation.Row.Id),
        });

    // Only members who can invite see candidates who have no result or interview yet.
    private bool IsVisible(Row row) =>
        CanCurate || row.HasInterviews || (row.Record.HasResult && context.CanSee(row.Record.Assessment));

    private bool IsAnonymous(Guid record) => !CanCurate && ungraded.Contains(record);

    private CandidateRecord ToRecord(Row row)
    {
        var record = row.Record;
        var canSeeTest = context.CanSee(record.Assessment);
        if (!canSeeTest)
        {
            record = record with { TestTitle = null, Status = default, HasResult = false, Email = null };
        }

        if (IsAnonymous(record.Id))
        {
            record = record with { Name = null, Email = null };
        }

        if (!canSeeTest || ungraded.Contains(record.Id) || unscored.Contains(record.Id))
        {
            record = record with { Decision = Decision.Open, HasDecisions = false, IsDecisionHidden = true };
        }

        return record;
    }

    /// <summary>A record before anything is hidden.</summary>
    internal sealed record Row(CandidateRecord Record)
    {
        /// <summary>Whether the member can see any of its interviews, even a canceled one.</summary>
        public bool HasInterviews { get; init; }
    }
}
