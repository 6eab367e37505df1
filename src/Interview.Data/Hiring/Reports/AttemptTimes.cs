using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Reads the start and end times of candidates' attempts.</summary>
public sealed class AttemptTimes(TeamAuthorizer authorizer)
{
    /// <summary>Returns the timing of an assessment's finished attempts, keyed by candidate ID.</summary>
    public Task<IReadOnlyDictionary<Guid, AttemptTime>?> ListForAssessment(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyDictionary<Guid, AttemptTime>?>(user, teamId, TeamRight.Read, async context =>
        {
            if (!await context.QueryAssessment(assessment).AnyAsync(cancel))
            {
                return null;
            }

            var attempts = await context.Db.Candidates
                .Where(row => row.AssessmentId == assessment)
                .Join(
                    context.Db.Sessions,
                    row => row.SessionId,
                    session => (Guid?)session.Id,
                    (row, session) => new { row.Id, Session = session })
                .ToListAsync(cancel);
            return attempts
                .Where(item => item.Session.EndedAt(context.Now) is not null)
                .ToDictionary(item => item.Id, item => AttemptTime.From(item.Session));
        }, cancel);
}

/// <summary>When an attempt began and ended.</summary>
/// <param name="StartedAt">When the candidate started.</param>
/// <param name="EndedAt">When they submitted, or their time was up.</param>
public sealed record AttemptTime(DateTimeOffset StartedAt, DateTimeOffset EndedAt)
{
    /// <summary>The attempt's duration, excluding outages and the wait for a reopening.</summary>
    public TimeSpan Took => EndedAt - Paused > StartedAt ? EndedAt - Paused - StartedAt : TimeSpan.Zero;

    private TimeSpan Paused { get; init; }

    internal static AttemptTime From(SessionRow ended) =>
        new(ended.StartedAt, ended.FinishedAt ?? ended.Deadline ?? ended.StartedAt)
        {
            Paused = TimeSpan.FromSeconds(ended.PausedSeconds),
        };
}
