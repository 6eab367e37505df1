using Interview.Data.Code;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Interview.Data.Outages;
using Interview.Data.Sessions;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>Publishes the events that time causes: attempts that time out, and assessments that close.</summary>
public sealed class TimedEvents(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    SessionCode code,
    FinalResultPublisher results,
    InvitationStatusPublisher statuses,
    SiteHeartbeat heartbeat,
    TimeProvider time,
    ILogger<TimedEvents> log)
{
    /// <summary>Publishes the events that are due, including final results.</summary>
    internal async Task PublishDue(CancellationToken cancel = default)
    {
        var now = time.GetNow();
        var graceCutoff = now - TypedAnswers.Grace;
        await heartbeat.BeatIfNeeded(cancel);
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var sessions = await db.Candidates
            .Where(row => row.SessionId != null && !row.IsFinished)
            .Join(db.Sessions, row => row.SessionId, session => (Guid?)session.Id, (_, session) => session)
            .Where(session => session.FinishedAt != null || session.Deadline <= graceCutoff)
            .Select(session => session.Id)
            .ToListAsync(cancel);
        var assessments = await db.Assessments
            .Where(row => !row.IsClosed && row.Terms.ClosesAt <= now)
            .Select(row => row.Id)
            .ToListAsync(cancel);
        foreach (var session in sessions)
        {
            await WorkItem.Run(log, session, () => FinishAttempt(session, now, cancel), cancel);
        }

        foreach (var assessment in assessments)
        {
            await WorkItem.Run(log, assessment, () => CloseAssessment(assessment, now, cancel), cancel);
        }

        await results.PublishChanges(cancel);
        await statuses.PublishChanges(cancel);
    }

    private async Task FinishAttempt(Guid session, DateTimeOffset now, CancellationToken cancel)
    {
        await heartbeat.ConfirmDeadline(session, cancel);
        await code.TryJudge(session, cancel);
        await transactions.Run(db => AttemptCompletion.TryPublish(db, session, now), cancel);
    }

    private Task CloseAssessment(Guid assessment, DateTimeOffset now, CancellationToken cancel) =>
        transactions.Run(db => WebhookEvents.PublishClosed(db, assessment, now), cancel);
}
