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
    public static async Task Save(TeamContext context, DecisionStatus stage, DecisionMailing letter, byte[]? email)
    {
        var withoutEmail = letter.IsCopied ? (EmailState?)null : EmailState.NoServer;
        var state = email is null ? withoutEmail : EmailState.Waiting;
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

        await ReplaceQueuedEmail(context, stage, email);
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

        var statuses = await DecisionStatusReader.ListUnredacted(context, queued.ConvertAll(email => email.Stage));
        foreach (var status in statuses.Where(status => status.Sent?.Decision != status.RoleDecision))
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
            await Clear(context, status);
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

    private static Task<int> Clear(TeamContext context, DecisionStatus stage) => stage.Source.IsTest
        ? InvitationStore.ClearSentDecision(context.QueryCandidate(stage.Id))
        : QueryInterview(context, stage).ExecuteUpdateAsync(rows => rows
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

    private static async Task ReplaceQueuedEmail(TeamContext context, DecisionStatus stage, byte[]? email)
    {
        // Cancel the stage's queued follow-up emails, because an earlier decision must not arrive after this one.
        await context.Db.Emails
            .Where(row => row.CandidateId == stage.Record && row.InterviewId == stage.InterviewId && row.Later != null)
            .ExecuteDeleteAsync();
        if (email is not null)
        {
            var queued = EmailQueue.CreateRow(
                email, context.Now, EmailQueue.MaxLifetime, candidate: stage.Record, later: FollowUpEmailKind.Decision);
            context.Db.Emails.Add(queued with { InterviewId = stage.InterviewId });
        }
    }
}
