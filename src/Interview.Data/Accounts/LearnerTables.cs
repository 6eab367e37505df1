using System.Collections.Immutable;
using Interview.Data.Deletions;
using Interview.Data.Explain;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Partners;
using Interview.Data.Preferences;
using Interview.Data.Questions;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>
/// The registry of tables that hold learner data. Add a new table here to include it in merges, account deletion, and
/// data exports.
/// </summary>
internal static class LearnerTables
{
    public const string MockVersionsTitle = "earlier notes of mock interviews";

    /// <summary>All tables in deletion order: dependent rows come before the rows they reference.</summary>
    public static readonly ImmutableArray<LearnerTable> All =
    [
        new LearnerTable<AttemptRow>("answers", (db, learner) => db.Attempts.Where(row => row.UserId == learner)),
        new LearnerTable<SessionItemRow>(
            "questions",
            (db, learner) => db.SessionItems.Where(
                item => db.Sessions.Where(row => row.UserId == learner).Select(row => row.Id).Contains(item.SessionId)),
            row => new
            {
                row.SessionId,
                Place = row.Index,
                row.Section,
                row.SectionTitle,
                row.QuestionId,
                row.ContentHash,
                row.Seed,
                row.IsFlagged,
                row.Reason,
                row.Hints,
                row.IsShown,
                row.Draft,
                row.DraftNumber,
                row.DraftLateSeconds,
                row.PassingCode,
                row.FailedCode,
                row.SetRow,
            }),
        new LearnerTable<SessionRow>(
            "runs", (db, learner) => db.Sessions.Where(row => row.UserId == learner), row => ExportedRun.FromRow(row)),
        new LearnerTable<SettingsRow>(
            "settings",
            (db, learner) => db.Settings.Where(row => row.UserId == learner),
            row => new
            {
                row.Settings.Theme,
                row.Settings.Motion,
                row.Settings.IgnoresSingleKeys,
                AsksCertainty = row.Settings.AsksConfidence,
                row.Settings.DesiredRetention,
                row.Settings.DailyQuestions,
                row.Settings.TimeZone,
                row.Settings.InterviewOn,
                row.Settings.Level,
                row.Settings.EmailsReviews,
                row.Zones,
            }),
        new LearnerTable<ChosenModelRow>("AI model", ChosenModels.Query, row => new { row.Address, row.Model }),
        new LearnerTable<StudyPlanRow>(
            "study plan",
            (db, learner) => db.StudyPlans.Where(row => row.UserId == learner),
            row => new
            {
                row.Plan,
                row.StartedAt,
                row.First,
                row.Week,
                row.Until,
                row.Minutes,
                row.TimeZone,
                row.Ticks,
                row.IsStopped,
            }),
        new LearnerTable<SavedItemRow>(
            "bookmarks and notes",
            (db, learner) => db.SavedItems.Where(row => row.UserId == learner),
            row => new { row.Item, row.IsBookmarked, row.IsRead, row.Note, row.ChangedAt }),
        new LearnerTable<DraftRow>(
            "drafts",
            (db, learner) => db.Drafts.Where(row => row.UserId == learner),
            row => new { row.Name, row.Text, row.ChangedAt }),
        new LearnerTable<ShortMockRow>(
            "short interviews",
            ShortMocks.Query,
            row => new { row.Topic, row.Number, row.Answers, Curveball = row.Drill, row.FinishedOn, row.ChangedAt }),
        new LearnerTable<TakeRow>(
            "takes",
            Takes.Query,
            row => new { row.Topic, row.Situation, row.Day, row.Counts, row.Held, row.Said, row.Script, row.Events }),
        new LearnerTable<OwnQuestionRow>(
            "own questions",
            OwnQuestions.QueryByOwner,
            row => new { row.Id, row.Source, row.ChangedAt },
            nameof(OwnQuestionRow.OwnerId)),
        new LearnerTable<NoticeRow>(
            "waiting news of teams",
            (db, learner) => db.Notices.Where(row => row.UserId == learner),
            row => new { OrganizationId = row.TeamId, row.Kind, row.DueAt }),
        new LearnerTable<MemberRow>(
            "teams",
            (db, learner) => db.Members.Where(row => row.UserId == learner),
            row => new { OrganizationId = row.TeamId, row.Role, row.JoinedAt }),
        // Rows that are private to the partner, or not yet released, are deleted with the interview.
        new LearnerTable<MockPaperRow>("notes of mock interviews", LearnerMocks.QueryDocuments),
        new LearnerTable<MockVersionRow>(MockVersionsTitle, LearnerMocks.QueryVersions),
        new LearnerTable<MockEventRow>("events of mock interviews", LearnerMocks.QueryEvents),
        new LearnerTable<MockSessionRow>(
            "mock interviews",
            LearnerMocks.QueryAsCandidate,
            row => new { row.Id, row.Mock, row.Level, row.Minutes, row.ScheduledFor, row.CreatedAt },
            nameof(MockSessionRow.CandidateId)),
        new LearnerTable<PartnerRow>(
            "profile for partners",
            (db, learner) => db.Partners.Where(row => row.UserId == learner),
            row =>
                new { row.Name, row.Level, row.Languages, row.Turns, row.Wish, row.IsAdult, row.TimeZone, row.Hours }),
        new LearnerTable<MatchSeatRow>(
            "matches with partners",
            (db, learner) => db.MatchSeats.Where(row => row.UserId == learner),
            row => new
            {
                row.Match.StartsAt,
                row.Match.State,
                row.ArrivedAt,
                row.IsKept,
                row.Excuse,
                row.IsNeverAgain,
                row.Report,
                row.ReportText,
                Feedback = row.FeedbackShownAt == null ? null : row.Feedback,
            }),
        new LearnerTable<OwnPictureRow>(
            "own pictures",
            OwnPictures.QueryByOwner,
            row => new { row.Name, Base64 = Convert.ToBase64String(row.Bytes) },
            nameof(OwnPictureRow.OwnerId)),
        new LearnerTable<EmailRow>(
            "waiting emails",
            (db, learner) => db.Emails.Where(row => row.AccountId == learner),
            row => new { row.DueAt, row.ExpiresAt, row.Tries }),
        new LearnerTable<SignInRow>(
            "sign-ins",
            (db, learner) => db.SignIns.Where(row => row.AccountId == learner),
            row => new { row.Browser, row.At, row.SeenAt, row.RenewedAt, row.Provider, row.Domain }),
        new LearnerTable<IdentityUserLogin<Guid>>(
            "providers",
            (db, learner) => db.Set<IdentityUserLogin<Guid>>().Where(row => row.UserId == learner),
            row => new { row.LoginProvider, row.ProviderKey }),
        new LearnerTable<IdentityUserPasskey<Guid>>(
            "passkeys",
            (db, learner) => db.Set<IdentityUserPasskey<Guid>>().Where(row => row.UserId == learner),
            row => new { row.Data.Name, row.Data.CreatedAt }),
        new LearnerTable<IdentityUserToken<Guid>>(
            "authenticator",
            (db, learner) => db.Set<IdentityUserToken<Guid>>().Where(row => row.UserId == learner),
            row => new { row.Name }),
        new LearnerTable<Account>(
            "account",
            (db, learner) => db.Accounts.Where(row => row.Id == learner),
            row => new
            {
                row.Id,
                row.Email,
                row.EmailConfirmed,
                row.TwoFactorEnabled,
                row.SeenAt,
                row.IsOperator,
                row.BlockedAt,
            }),
        new LearnerTable<UserRow>(
            "learner", (db, learner) => db.Users.Where(row => row.Id == learner), row => new { row.Id, row.CreatedAt }),
    ];

    /// <summary>Deletes a learner and all of their data.</summary>
    public static async Task Delete(InterviewDb db, Guid learner, DateTimeOffset now)
    {
        await db.LockUser(learner);
        await OwnQuestions.ClearSnapshots(db, learner);
        await InvitationStore.ReplaceVisitor(db, learner, account: null);
        await TeamOffboarding.LeaveAll(db, learner, now);
        await LearnerMocks.RemoveParticipant(db, learner);
        await FrozenInterviews.DeletePrivateNotes(db, learner);
        await FrozenVersions.ReplaceAuthor(db, learner, account: null);
        await LearnerMatches.RemoveLearner(db, learner);
        await DeletionLog.RemoveItems(db, learner);
        await DeleteRows(db, learner);
    }

    /// <summary>Deletes a learner's rows, but keeps the question snapshots that other learners share.</summary>
    public static async Task DeleteRows(InterviewDb db, Guid learner)
    {
        db.MarkLearnerChanged(learner);
        foreach (var table in All)
        {
            await table.Delete(db, learner);
        }
    }
}
