using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>Queues webhook events in the same transaction as the change that they describe.</summary>
internal static class WebhookEvents
{
    public const string InvitationUpdated = "invitation.updated";
    public const string CandidateFinished = "candidate.finished";
    public const string CandidateDecided = "candidate.decided";
    public const string ResultFinal = "result.final";
    public const string ResultCorrected = "result.corrected";
    public const string AssessmentClosed = "assessment.closed";
    public const string Test = "webhook.test";

    /// <summary>How long a delivery is kept at least.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromDays(30);

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>Publishes that an assessment can no longer be started: once, and again if it was reopened.</summary>
    public static async Task PublishClosed(InterviewDb db, Guid assessment, DateTimeOffset now)
    {
        var updated = await db.Assessments
            .Where(row => row.Id == assessment && !row.IsClosed && row.Terms.ClosesAt <= now)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsClosed, true));
        if (updated == 1)
        {
            var webhooks = QueryReceivers(db, assessment).Where(row => row.Tracker == null);
            await Publish(db, webhooks, AssessmentClosed, new WebhookData(assessment), now);
        }
    }

    /// <summary>
    /// Publishes an event for a candidate, but not for a colleague. Tracking systems receive only final results.
    /// </summary>
    public static Task Publish(InterviewDb db, string type, CandidateRow candidate, DateTimeOffset now) =>
        Publish(db, type, candidate, ToEventData(candidate), now);

    /// <summary>Publishes the decision on a test or on one of its interviews, and the latest of them all.</summary>
    /// <remarks><see cref="DeliveryQueue.WriteMessage"/> reads the latest decision again for each attempt.</remarks>
    public static Task PublishDecision(
        TeamContext context, CandidateRow test, Decision decision, Guid? interview, Decision latest)
    {
        var data = ToEventData(test) with
        {
            Decision = Format(decision),
            InterviewId = interview,
            LatestDecision = Format(latest),
        };
        return Publish(context.Db, CandidateDecided, test, data, context.Now);
    }

    /// <summary>Publishes the new statuses of an assessment's invitations.</summary>
    public static async Task PublishStatuses(
        InterviewDb db, Guid assessment, IEnumerable<CandidateRow> candidates, DateTimeOffset now)
    {
        var receivers = await QueryReceivers(db, assessment).ToListAsync();
        var deliveries = new List<DeliveryRow>();
        foreach (var candidate in candidates)
        {
            // Don't repeat what candidate.finished has told webhooks, or what the result has told a tracking system.
            var isFinished = candidate.PublishedStatus == InvitationStatus.Finished;
            var tracker = isFinished && candidate.NotifiedResult is not null ? null : candidate.Tracker;
            var data = ToEventData(candidate) with { Status = candidate.PublishedStatus };
            foreach (var receiver in receivers)
            {
                var needsEvent = receiver.Tracker is null ? !isFinished : receiver.Tracker == tracker;
                if (needsEvent)
                {
                    deliveries.Add(CreateDelivery(receiver.Id, InvitationUpdated, data, now, due: now));
                }
            }
        }

        await Enqueue(db, deliveries, now);
    }

    /// <summary>Sends a candidate's tracking system an event that webhooks don't receive.</summary>
    public static Task NotifyTracker(InterviewDb db, string type, CandidateRow candidate, DateTimeOffset now)
    {
        var tracker = QueryReceivers(db, candidate.AssessmentId)
            .Where(row => row.Tracker != null && row.Tracker == candidate.Tracker);
        return Publish(db, tracker, type, ToEventData(candidate), now);
    }

    /// <summary>Tells these candidates' tracking systems that their deadlines have changed.</summary>
    public static async Task NotifyTrackersOfDeadlines(
        InterviewDb db, IEnumerable<CandidateRow> candidates, DateTimeOffset now)
    {
        foreach (var tracked in candidates.Where(row => row.Tracker is not null).GroupBy(row => row.AssessmentId))
        {
            var trackers = await QueryReceivers(db, tracked.Key).Where(row => row.Tracker != null).ToListAsync();
            var deliveries =
                from candidate in tracked
                join tracker in trackers on candidate.Tracker equals tracker.Tracker
                select CreateDelivery(tracker.Id, InvitationUpdated, ToEventData(candidate), now, due: now);
            await Enqueue(db, [.. deliveries], now);
        }
    }

    /// <summary>
    /// Deletes the events that contain a candidate's external ID, which would otherwise outlive their data.
    /// </summary>
    public static async Task DeleteForCandidate(InterviewDb db, CandidateRow candidate)
    {
        if (candidate.ExternalId is not null)
        {
            var id = $"{candidate.Id}";
            var webhooks = QueryReceivers(db, candidate.AssessmentId).Select(row => row.Id);
            await db.Deliveries
                .Where(row => webhooks.Contains(row.WebhookId) && row.Body.Contains(id)).ExecuteDeleteAsync();
        }
    }

    /// <summary>Creates the delivery of an event to one URL.</summary>
    public static DeliveryRow CreateDelivery(
        Guid webhook, string type, WebhookData data, DateTimeOffset now, DateTimeOffset? due) =>
        new()
        {
            Id = Guid.CreateVersion7(now),
            WebhookId = webhook,
            Event = type,
            Body = Serialize(new WebhookMessage(type, now, data)),
            CreatedAt = now,
            DueAt = due,
        };

    public static string Serialize(WebhookMessage message) => JsonSerializer.Serialize(message, Json);

    public static WebhookMessage Parse(string body) => JsonSerializer.Deserialize<WebhookMessage>(body, Json)!;

    /// <summary>Parses an event's payload.</summary>
    public static WebhookData ParseData(string body) => Parse(body).Data;

    public static string Format(Decision decision) => $"{decision}".ToLowerInvariant();

    private static WebhookData ToEventData(CandidateRow row) => new(row.AssessmentId, row.Id, row.ExternalId);

    private static IQueryable<WebhookRow> QueryReceivers(InterviewDb db, Guid assessment) => db.Webhooks
        .Where(
            row => db.Assessments.Any(
                assessmentRow => assessmentRow.Id == assessment && !assessmentRow.IsInterviewOnly
                    && assessmentRow.TeamId == row.TeamId));

    private static Task Publish(
        InterviewDb db, string type, CandidateRow candidate, WebhookData data, DateTimeOffset now)
    {
        if (candidate.IsColleague)
        {
            return Task.CompletedTask;
        }

        var tracker = candidate.NotifiedResult is null ? null : candidate.Tracker;
        var webhooks = QueryReceivers(db, candidate.AssessmentId)
            .Where(row => row.Tracker == null || row.Tracker == tracker);
        return Publish(db, webhooks, type, data, now);
    }

    private static async Task Publish(
        InterviewDb db, IQueryable<WebhookRow> receivers, string type, WebhookData data, DateTimeOffset now)
    {
        var webhooks = await receivers.Select(row => row.Id).ToListAsync();
        await Enqueue(db, webhooks.ConvertAll(webhook => CreateDelivery(webhook, type, data, now, due: now)), now);
    }

    private static async Task Enqueue(InterviewDb db, List<DeliveryRow> deliveries, DateTimeOffset now)
    {
        var webhooks = deliveries.Select(row => row.WebhookId).Distinct().ToList();
        if (webhooks.Count == 0)
        {
            return;
        }

        var retentionCutoff = now - Retention;
        await db.Deliveries
            .Where(row => webhooks.Contains(row.WebhookId) && row.CreatedAt <= retentionCutoff && row.DueAt == null)
            .ExecuteDeleteAsync();
        db.Deliveries.AddRange(deliveries);
        await db.SaveChangesAsync();
    }
}
