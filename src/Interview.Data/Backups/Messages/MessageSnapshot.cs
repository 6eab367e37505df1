using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Interview.Data.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Messages;

/// <summary>What the database that a restore replaces had sent, and what it still had to send.</summary>
/// <remarks>If it lacks a row, that row's messages may have been delivered or canceled, so they aren't sent.</remarks>
internal sealed class MessageSnapshot
{
    /// <summary>The first data format in which an interview's decision can be sent.</summary>
    private const int InterviewMessageDataFormat = 7;

    /// <summary>The first data format that records which group a tracking system was told.</summary>
    private const int NotifiedGroupDataFormat = 9;

    /// <summary>Stands for a database that's gone, damaged, or another site's.</summary>
    public static MessageSnapshot Unknown { get; } = new();

    public Dictionary<Guid, QueuedEmail> Emails { get; private init; } = [];

    public HashSet<Guid> Notices { get; private init; } = [];

    public Dictionary<Guid, Delivery> Deliveries { get; private init; } = [];

    public Dictionary<Guid, Candidate> Candidates { get; private init; } = [];

    public Dictionary<Guid, ToldInvitation> Invitations { get; private init; } = [];

    /// <summary>The messages about decisions, by candidate for a test, or by interview.</summary>
    public Dictionary<Guid, ToldDecision.Stage> Decisions { get; private init; } = [];

    /// <summary>The groups that tracking systems show, by candidate.</summary>
    public Dictionary<Guid, ScoreGroup?> NotifiedGroups { get; private init; } = [];

    public Dictionary<Guid, Assessment> Assessments { get; private init; } = [];

    public Dictionary<Guid, Learner> Learners { get; private init; } = [];

    public Dictionary<(Guid Match, Guid User), Seat> Seats { get; private init; } = [];

    /// <summary>Reads few columns, so that it also fits an earlier release's database.</summary>
    public static async Task<MessageSnapshot> Read(InterviewDb old)
    {
        var decisions = await ToldDecision.ReadForTests(old);
        if (await old.HasDataFormat(InterviewMessageDataFormat))
        {
            decisions = decisions.Concat(await ToldDecision.ReadForInterviews(old)).ToDictionary();
        }

        return new MessageSnapshot
        {
            Emails = await old.Emails.Select(row => new QueuedEmail(row.Id, row.Tries, row.DueAt, row.ExpiresAt))
                .ToDictionaryAsync(email => email.Id),
            Notices = await old.Notices.Select(row => row.Id).ToHashSetAsync(),
            Deliveries = await old.Deliveries
                .ToDictionaryAsync(row => row.Id, row => new Delivery(row, WebhookEvents.ParseData(row.Body))),
            Candidates = await QueryCandidates(old).ToDictionaryAsync(candidate => candidate.Id),
            Invitations = await RestoredInvitations.Read(old),
            Decisions = decisions,
            NotifiedGroups = await old.HasDataFormat(NotifiedGroupDataFormat) ? await ReadNotifiedGroups(old) : [],
            Assessments = await old.Assessments
                .Select(row => new Assessment(row.Id, row.IsClosed, row.Terms.Reminds, row.DeletionWarnedOf))
                .ToDictionaryAsync(assessment => assessment.Id),
            Learners = await old.Settings
                .Select(row => new Learner(row.UserId, row.Settings.EmailsReviews, row.RemindedAt))
                .ToDictionaryAsync(learner => learner.Id),
            Seats = await old.MatchSeats
                .Select(row => new Seat(row.MatchId, row.UserId, row.News, row.RemindAt, row.IsReminded))
                .ToDictionaryAsync(seat => (seat.Match, seat.User)),
        };
    }

    private static Task<Dictionary<Guid, ScoreGroup?>> ReadNotifiedGroups(InterviewDb db) => db.Candidates
        .Where(row => row.Tracker != null && row.NotifiedResult != null)
        .Select(row => new { row.Id, row.NotifiedGroup })
        .ToDictionaryAsync(row => row.Id, row => row.NotifiedGroup);

    private static IQueryable<Candidate> QueryCandidates(InterviewDb db) => db.Candidates.Select(row =>
        new Candidate(row.Id, row.KeyHash, row.EmailState, row.PublishedStatus, row.NotifiedResult)
        {
            Email = row.Email,
            FinishedSession = row.IsFinished ? row.SessionId : null,
            IsResultDue = row.ResultDueAt != null,
            AwaitsReminder = (row.AwaitsReminder && row.SessionId == null && row.Decision == Decision.Open
                    && row.EmailState != null && row.EmailState != EmailState.GivenUp)
                || db.Emails.Any(email => email.CandidateId == row.Id && email.Later == FollowUpEmailKind.Reminder),
        });

    internal sealed record QueuedEmail(Guid Id, int Tries, DateTimeOffset DueAt, DateTimeOffset ExpiresAt);

    /// <summary>The payload is parsed while reading, where damage can't stop the restore.</summary>
    internal sealed record Delivery(DeliveryRow Row, WebhookData Data);

    internal sealed record Candidate(
        Guid Id, string? KeyHash, EmailState? EmailState, InvitationStatus? PublishedStatus, string? NotifiedResult)
    {
        public required string? Email { get; init; }

        /// <summary>The attempt whose end was published, if any.</summary>
        public required Guid? FinishedSession { get; init; }

        public required bool IsResultDue { get; init; }

        /// <summary>Whether their reminder was still to come, or queued.</summary>
        public required bool AwaitsReminder { get; init; }
    }

    internal sealed record Assessment(Guid Id, bool IsClosed, bool Reminds, DateTimeOffset? DeletionWarnedOf);

    internal sealed record Learner(Guid Id, bool EmailsReviews, DateTimeOffset RemindedAt);

    internal sealed record Seat(Guid Match, Guid User, MatchEmailKind? News, DateTimeOffset? RemindAt, bool IsReminded);
}
