using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Stores a decision's message with its stage: a candidate's row for a test, or an interview's.</summary>
internal static class DecisionMessageWriter
{
    /// <summary>Saves a message, queues its email if it has one, and logs it.</summary>
    public static async Task Save(TeamContext context, DecisionStatus stage, DecisionMailing letter, bool isEmailed)
    {
        var withoutEmail = letter.IsCopied ? (EmailState?)null : EmailState.NoServer;
        var state = isEmailed ? EmailState.Waiting : withoutEmail;
        if (stage.Source.IsTest)
        {
            await InvitationStore.SetSentDecision(context.QueryCandidate(stage.Id), letter, state, context.Now);
        }
        else
        {
            await QueryInterview(context, stage).ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.SentDecision, letter.Decision)
                .SetProperty(row => row.DecisionMessage, letter.Message)
                .SetProperty(row => row.DecisionSentAt, context.Now)
                .SetProperty(row => row.DecisionEmailState, state)
                .SetProperty(row => row.DismissedDecision, (Decision?)null));
        }

        await ReplaceQueuedEmail(context, stage, isEmailed);
        var sent = stage.Source.IsTest ? TeamAction.SentDecision : TeamAction.SentInterviewDecision;
        await Log(context, letter.IsCopied ? TeamAction.CopiedDecision : sent, stage);
    }

    public static async Task Dismiss(TeamContext context, DecisionStatus stage)
    {
        if (stage.Source.IsTest)
        {
            await InvitationStore.DismissDecision(context.QueryCandidate(stage.Id));
        }
        else
        {
            await QueryInterview(context, stage)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DismissedDecision, stage.Decision));
        }

        await Log(context, TeamAction.DismissedDecision, stage);
    }

    /// <summary>Takes back these people's unsent messages about a decision that's no longer the latest.</summary>
    public static async Task CancelOutdatedEmails(TeamContext context, List<Guid> candidates)
    {
        var records = await CandidateIdentity.ListRecords(context, candidates);
        var queued = await context.Db.Emails
            .Where(row => records.Contains(row.CandidateId!.Value) && row.Later == FollowUpEmailKind.Decision)
            .Select(row => new { row.Id, row.Tries, Stage = row.InterviewId ?? row.CandidateId!.Value })
            .ToListAsync();
        if (queued.Count == 0)
        {
            return;
        }

        var stages = queued.ConvertAll(email => email.Stage);
        var statuses = await DecisionStatusReader.ListUnredacted(context, stages, records);
        foreach (var status in statuses.Where(status => !status.IsSentCurrent))
        {
            var email = queued.Find(email => email.Stage == status.Id)!;
            var row = context.Db.Emails.Where(other => other.Id == email.Id);
            if (email.Tries > 0 && status.Sent?.Email == EmailState.Waiting)
            {
                // It's being sent right now, so its outcome will be recorded. It gets no second attempt.
                await row.ExecuteUpdateAsync(rows => rows.SetProperty(other => other.ExpiresAt, context.Now));
                continue;
            }

            await row.ExecuteDeleteAsync();
            await Clear(context.Db, status.Record, status.InterviewId);
        }
    }

    /// <summary>Takes back the message of an email that its sender found to be outdated.</summary>
    public static async Task Cancel(InterviewDb db, EmailRow email, DateTimeOffset now)
    {
        var record = email.CandidateId!.Value;
        if (await TeamContext.FindForCandidate(db, record, now) is not { } context)
        {
            return;
        }

        // A member may have replaced the email with a new message meanwhile, which has to stay.
        await context.Lock();
        if (await db.Emails.Where(row => row.Id == email.Id).ExecuteDeleteAsync() == 1)
        {
            await Clear(db, record, email.InterviewId);
        }
    }

    public static Task<int> SaveAsTemplate(TeamContext context, StageSource source, DecisionMailing letter)
    {
        var test = context.QueryAssessment(source.Id);
        var set = QuestionSets.QuerySet(context, source.Id);
        var message = letter.Message;
        return (source.IsTest, letter.Decision == Decision.Advance) switch
        {
            (true, true) => test.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.AdvanceMessage, message)),
            (true, false) => test.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DeclineMessage, message)),
            (false, true) => set.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.AdvanceMessage, message)),
            (false, false) => set.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DeclineMessage, message)),
        };
    }

    private static Task<int> Clear(InterviewDb db, Guid record, Guid? interview) => interview is null
        ? InvitationStore.ClearSentDecision(db.Candidates.Where(row => row.Id == record))
        : db.LiveInterviews.Where(row => row.Id == interview).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.SentDecision, (Decision?)null)
            .SetProperty(row => row.DecisionMessage, (string?)null)
            .SetProperty(row => row.DecisionSentAt, (DateTimeOffset?)null)
            .SetProperty(row => row.DecisionEmailState, (EmailState?)null));

    private static IQueryable<LiveInterviewRow> QueryInterview(TeamContext context, DecisionStatus stage) =>
        context.Db.LiveInterviews.Where(row => row.Id == stage.Id);

    private static Task Log(TeamContext context, TeamAction action, DecisionStatus stage) => context.WriteAuditEntry(
        action,
        stage.Record,
        new AuditDetails { Detail = stage.Source.IsTest ? "" : stage.Source.Title, After = $"{stage.Decision}" });

    private static async Task ReplaceQueuedEmail(TeamContext context, DecisionStatus stage, bool isEmailed)
    {
        // Cancel the stage's queued follow-up emails, because an earlier decision must not arrive after this one.
        await context.Db.Emails
            .Where(row => row.CandidateId == stage.Record && row.InterviewId == stage.InterviewId && row.Later != null)
            .ExecuteDeleteAsync();
        if (isEmailed)
        {
            var queued = EmailRow.ForCandidate(stage.Record, FollowUpEmailKind.Decision, context.Now);
            context.Db.Emails.Add(queued with { InterviewId = stage.InterviewId });
        }
    }
}
