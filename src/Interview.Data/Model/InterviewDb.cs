using System.Data.Common;
using Interview.Data.Accounts;
using Microsoft.AspNetCore.DataProtection.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Microsoft.EntityFrameworkCore.Metadata.Conventions;

namespace Interview.Data.Model;

/// <summary>The base EF Core context. Each provider has a subclass, because each has its own migrations.</summary>
public abstract class InterviewDb(DbContextOptions options) : DbContext(options), IDataProtectionKeyContext
{
    internal DbSet<UserRow> Users => Set<UserRow>();

    internal DbSet<SessionRow> Sessions => Set<SessionRow>();

    internal DbSet<SessionItemRow> SessionItems => Set<SessionItemRow>();

    internal DbSet<ContentRow> Contents => Set<ContentRow>();

    internal DbSet<AttemptRow> Attempts => Set<AttemptRow>();

    internal DbSet<SettingsRow> Settings => Set<SettingsRow>();

    internal DbSet<ChosenModelRow> ChosenModels => Set<ChosenModelRow>();

    internal DbSet<StudyPlanRow> StudyPlans => Set<StudyPlanRow>();

    internal DbSet<SavedItemRow> SavedItems => Set<SavedItemRow>();

    internal DbSet<DraftRow> Drafts => Set<DraftRow>();

    internal DbSet<PressRow> Presses => Set<PressRow>();

    internal DbSet<ShortMockRow> ShortMocks => Set<ShortMockRow>();

    internal DbSet<TakeRow> Takes => Set<TakeRow>();

    internal DbSet<OwnQuestionRow> OwnQuestions => Set<OwnQuestionRow>();

    internal DbSet<OwnPictureRow> OwnPictures => Set<OwnPictureRow>();

    internal DbSet<ProblemReportRow> ProblemReports => Set<ProblemReportRow>();

    internal DbSet<Account> Accounts => Set<Account>();

    internal DbSet<SignInRow> SignIns => Set<SignInRow>();

    internal DbSet<UserActionRow> UserActions => Set<UserActionRow>();

    internal DbSet<TeamRow> Teams => Set<TeamRow>();

    internal DbSet<MemberRow> Members => Set<MemberRow>();

    internal DbSet<MemberInvitationRow> MemberInvitations => Set<MemberInvitationRow>();

    internal DbSet<JoinRuleRow> JoinRules => Set<JoinRuleRow>();

    internal DbSet<AuditEntryRow> AuditEntries => Set<AuditEntryRow>();

    internal DbSet<GroupCountRow> GroupCounts => Set<GroupCountRow>();

    internal DbSet<TeamQuestionEventRow> TeamQuestionEvents => Set<TeamQuestionEventRow>();

    internal DbSet<QuestionSetRow> QuestionSets => Set<QuestionSetRow>();

    internal DbSet<SetVersionRow> SetVersions => Set<SetVersionRow>();

    internal DbSet<AssessmentRow> Assessments => Set<AssessmentRow>();

    internal DbSet<CandidateRow> Candidates => Set<CandidateRow>();

    internal DbSet<EvidenceRow> Evidence => Set<EvidenceRow>();

    internal DbSet<ReviewRow> Reviews => Set<ReviewRow>();

    internal DbSet<CandidateInterviewRow> CandidateInterviews => Set<CandidateInterviewRow>();

    internal DbSet<LiveInterviewRow> LiveInterviews => Set<LiveInterviewRow>();

    internal DbSet<ScorecardRow> Scorecards => Set<ScorecardRow>();

    internal DbSet<PanelMemberRow> PanelMembers => Set<PanelMemberRow>();

    internal DbSet<InterviewBoardRow> InterviewBoards => Set<InterviewBoardRow>();

    internal DbSet<CandidateLinkRow> CandidateLinks => Set<CandidateLinkRow>();

    internal DbSet<GraderRow> Graders => Set<GraderRow>();

    internal DbSet<EstimateRow> Estimates => Set<EstimateRow>();

    internal DbSet<CorrectionRow> Corrections => Set<CorrectionRow>();

    internal DbSet<DecisionRow> Decisions => Set<DecisionRow>();

    internal DbSet<InterviewDecisionRow> InterviewDecisions => Set<InterviewDecisionRow>();

    internal DbSet<ReportLinkRow> ReportLinks => Set<ReportLinkRow>();

    internal DbSet<ApiKeyRow> ApiKeys => Set<ApiKeyRow>();

    internal DbSet<ApiAnswerRow> ApiAnswers => Set<ApiAnswerRow>();

    internal DbSet<WebhookRow> Webhooks => Set<WebhookRow>();

    internal DbSet<DeliveryRow> Deliveries => Set<DeliveryRow>();

    internal DbSet<EmailRow> Emails => Set<EmailRow>();

    internal DbSet<NoticeRow> Notices => Set<NoticeRow>();

    internal DbSet<MockSessionRow> MockSessions => Set<MockSessionRow>();

    internal DbSet<MockEventRow> MockEvents => Set<MockEventRow>();

    internal DbSet<MockPaperRow> MockPapers => Set<MockPaperRow>();

    internal DbSet<MockVersionRow> MockVersions => Set<MockVersionRow>();

    internal DbSet<PartnerRow> Partners => Set<PartnerRow>();

    internal DbSet<MatchRow> Matches => Set<MatchRow>();

    internal DbSet<MatchSeatRow> MatchSeats => Set<MatchSeatRow>();

    internal DbSet<NodeRow> Nodes => Set<NodeRow>();

    internal DbSet<HeartbeatRow> Heartbeats => Set<HeartbeatRow>();

    internal DbSet<AnnouncementRow> Announcements => Set<AnnouncementRow>();

    internal DbSet<DeletionRow> Deletions => Set<DeletionRow>();

    internal DbSet<DatabaseOriginRow> DatabaseOrigins => Set<DatabaseOriginRow>();

    internal DbSet<AppliedUpgradeRow> AppliedUpgrades => Set<AppliedUpgradeRow>();

    /// <summary>
    /// The keys that protect cookies, stored so that sign-ins survive restarts and work on any server.
    /// </summary>
    public DbSet<DataProtectionKey> DataProtectionKeys => Set<DataProtectionKey>();

    /// <summary>The IDs of the entities whose changes the current transaction has published.</summary>
    internal List<Guid>? PublishedChanges { get; set; }

    /// <summary>The learners whose data the current transaction changes.</summary>
    internal SortedSet<Guid>? ChangedLearners { get; set; }

    /// <summary>Gives a learner a new revision at the end of the current transaction.</summary>
    /// <remarks>
    /// Every write to study data must call this or <see cref="LockUser"/>. In tests, <c>RevisionGuard</c> fails a
    /// transaction that doesn't.
    /// </remarks>
    internal void MarkLearnerChanged(Guid user) => ChangedLearners?.Add(user);

    /// <summary>Locks a session until the transaction ends.</summary>
    public abstract Task LockSession(Guid session);

    /// <summary>Locks a user, blocking concurrent additions to their data until the transaction ends.</summary>
    /// <remarks>Only writers take this lock, so it also changes the learner's revision.</remarks>
    internal Task LockUser(Guid user)
    {
        MarkLearnerChanged(user);
        return LockUserRow(user);
    }

    /// <summary>Locks all partner profiles and matches until the transaction ends.</summary>
    public abstract Task LockMatches();

    /// <summary>Blocks other nodes' heartbeats until the transaction ends.</summary>
    public abstract Task LockHeartbeat();

    /// <summary>Notifies an entity's subscribers of a change once the transaction commits.</summary>
    internal Task PublishChange(Guid id)
    {
        PublishedChanges?.Add(id);
        return NotifyOtherServers(id);
    }

    /// <summary>Gets the size of the database in bytes.</summary>
    public abstract Task<long> GetSizeBytes(CancellationToken cancel);

    /// <summary>Determines whether the next write may fail for lack of room, if the app can see the disk.</summary>
    public virtual bool IsDiskNearlyFull() => false;

    /// <summary>Records the current time as that of the last backup. Restoring a backup doesn't change it.</summary>
    public abstract Task RecordBackup(CancellationToken cancel);

    /// <summary>Gets the time of the last backup, or null if none is known.</summary>
    public abstract Task<DateTimeOffset?> GetLastBackupTime(CancellationToken cancel);

    /// <summary>Gets the database server's time, or null if the database has no clock of its own.</summary>
    public virtual Task<DateTimeOffset?> GetServerTime(CancellationToken cancel) =>
        Task.FromResult<DateTimeOffset?>(null);

    /// <summary>Converts a time to its stored form, for raw SQL.</summary>
    public abstract object ToColumnValue(DateTimeOffset time);

    /// <summary>Reads a time from a column of a raw SQL result.</summary>
    public abstract DateTimeOffset ReadTime(DbDataReader reader, int column);

    /// <summary>Locks a user's row until the transaction ends.</summary>
    protected abstract Task LockUserRow(Guid user);

    /// <summary>Notifies other servers of a change once the transaction commits.</summary>
    protected abstract Task NotifyOtherServers(Guid id);

    /// <inheritdoc/>
    protected override void ConfigureConventions(ModelConfigurationBuilder configurationBuilder) =>
        // Every index slows writes, so only the indexes that queries need are declared, below.
        configurationBuilder.Conventions.Remove<ForeignKeyIndexConvention>();

    /// <inheritdoc/>
    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        ConfigureKeys(modelBuilder.Entity<ContentRow>());
        ConfigureKeys(modelBuilder.Entity<AppliedUpgradeRow>());
        ConfigureKeys(modelBuilder.Entity<SessionRow>());
        ConfigureKeys(modelBuilder.Entity<SessionItemRow>());
        ConfigureKeys(modelBuilder.Entity<AttemptRow>());
        ConfigureKeys(modelBuilder.Entity<SettingsRow>(), modelBuilder.Entity<ChosenModelRow>());
        ConfigureKeys(modelBuilder.Entity<SavedItemRow>());
        ConfigureKeys(modelBuilder.Entity<DraftRow>());
        ConfigureKeys(modelBuilder.Entity<OwnQuestionRow>());
        ConfigureKeys(modelBuilder.Entity<OwnPictureRow>());
        ConfigureKeys(modelBuilder.Entity<ProblemReportRow>());
        ConfigureKeys(modelBuilder.Entity<DeletionRow>());
        modelBuilder.Entity<PressRow>().HasIndex(press => press.At);
        ExplainTables.Configure(modelBuilder);
        StudyPlanTable.Configure(modelBuilder);
        TeamTables.Configure(modelBuilder);
        IntegrationTables.Configure(modelBuilder);
        RecordTables.Configure(modelBuilder);
        MockTables.Configure(modelBuilder);
        PartnerTables.Configure(modelBuilder);
        AccountTables.Configure(modelBuilder);
        EmailTable.Configure(modelBuilder);
        NoticeTable.Configure(modelBuilder);
        SnakeCase.Apply(modelBuilder.Model);
        ConfigureKeys(modelBuilder.Entity<DataProtectionKey>());
    }

    private static void ConfigureKeys(EntityTypeBuilder<AppliedUpgradeRow> upgrades)
    {
        upgrades.HasKey(upgrade => upgrade.Step);
        upgrades.Property(upgrade => upgrade.Step).ValueGeneratedNever();
    }

    /// <summary>
    /// Configures the Data Protection key table. The columns predate the package that reads them, and have never been
    /// empty.
    /// </summary>
    private static void ConfigureKeys(EntityTypeBuilder<DataProtectionKey> keys)
    {
        keys.Property(key => key.FriendlyName).HasColumnName("name").IsRequired();
        keys.Property(key => key.Xml).IsRequired();
    }

    private static void ConfigureKeys(EntityTypeBuilder<ContentRow> contents)
    {
        contents.HasKey(content => content.Hash);
        contents.HasIndex(content => content.QuestionId);
        contents.HasIndex(content => content.ReaderVersion).HasFilter("reader_version = 0");
    }

    private static void ConfigureKeys(EntityTypeBuilder<SessionRow> sessions)
    {
        sessions.Property(session => session.Mode).HasConversion<QuizModeConverter>();
        sessions.HasOne<UserRow>().WithMany().HasForeignKey(session => session.UserId)
            .OnDelete(DeleteBehavior.Restrict);
        sessions.HasIndex(session => new { session.UserId, session.StartedAt, session.Id });
        sessions.HasIndex(session => new { session.Quiz, session.UserId, session.StartedAt });
        sessions.HasIndex(session => new { session.UserId, session.Mode });
        sessions.HasIndex(session => new { session.UserId, session.FinishedAt });

        // These find a test's latest attempts. The filter spares untimed practice the writes.
        sessions.HasIndex(session => new { session.Quiz, session.StartedAt, session.Deadline })
            .HasFilter("deadline IS NOT NULL");
        sessions.HasIndex(session => new { session.Quiz, session.FinishedAt, session.Deadline })
            .HasFilter("deadline IS NOT NULL");
    }

    private static void ConfigureKeys(EntityTypeBuilder<SessionItemRow> items)
    {
        items.HasKey(item => new { item.SessionId, item.Index });
        items.HasOne<SessionRow>().WithMany().HasForeignKey(item => item.SessionId).OnDelete(DeleteBehavior.Restrict);
        items.HasOne<ContentRow>().WithMany().HasForeignKey(item => item.ContentHash).OnDelete(DeleteBehavior.Restrict);
    }

    private static void ConfigureKeys(EntityTypeBuilder<AttemptRow> attempts)
    {
        attempts.HasOne<UserRow>().WithMany().HasForeignKey(attempt => attempt.UserId)
            .OnDelete(DeleteBehavior.Restrict);
        attempts.HasOne<ContentRow>().WithMany().HasForeignKey(attempt => attempt.ContentHash)
            .OnDelete(DeleteBehavior.Restrict);
        attempts.HasOne<SessionItemRow>().WithMany().HasForeignKey(attempt => new { attempt.SessionId, attempt.Index })
            .OnDelete(DeleteBehavior.Restrict);

        // A last line of defense against two tabs submitting the same try.
        attempts.HasIndex(attempt => new { attempt.SessionId, attempt.Index, attempt.Try }).IsUnique();

        attempts.HasIndex(attempt => new { attempt.UserId, attempt.SessionId, attempt.QuestionId })
            .HasFilter("verdict IS NOT NULL");

        // A covering index for progress and practice, which read a learner's entire history in order.
        attempts.HasIndex(attempt => new
        {
            attempt.UserId,
            attempt.At,
            attempt.SessionId,
            attempt.Index,
            attempt.Try,
            attempt.QuestionId,
            attempt.Score,
            attempt.Confidence,
            attempt.TookMs,
            attempt.MovesSchedule,
        }).HasDatabaseName("ix_attempts_past");
    }

    private static void ConfigureKeys(EntityTypeBuilder<SettingsRow> settings, EntityTypeBuilder<ChosenModelRow> models)
    {
        models.HasKey(row => row.UserId);
        models.HasOne<UserRow>().WithOne().HasForeignKey<ChosenModelRow>(row => row.UserId)
            .OnDelete(DeleteBehavior.Cascade);

        settings.HasKey(row => row.UserId);
        settings.HasOne<UserRow>().WithOne().HasForeignKey<SettingsRow>(row => row.UserId)
            .OnDelete(DeleteBehavior.Restrict);
        settings.ComplexProperty(row => row.Settings, preferences =>
        {
            preferences.Property(value => value.Theme).HasConversion<string>();
            preferences.Property(value => value.Motion).HasConversion<string>();
            preferences.Property(value => value.Level).HasConversion<string>();
        });

        // A partial index finds the few learners who want emails without a full scan.
        settings.HasIndex(row => row.RemindedAt).HasFilter("emails_reviews");
    }

    private static void ConfigureKeys(EntityTypeBuilder<SavedItemRow> items)
    {
        items.HasKey(item => new { item.UserId, item.Item });
        items.HasOne<UserRow>().WithMany().HasForeignKey(item => item.UserId).OnDelete(DeleteBehavior.Restrict);
    }

    private static void ConfigureKeys(EntityTypeBuilder<DraftRow> drafts)
    {
        drafts.HasKey(draft => new { draft.UserId, draft.Name });
        drafts.HasOne<UserRow>().WithMany().HasForeignKey(draft => draft.UserId).OnDelete(DeleteBehavior.Cascade);
        drafts.HasIndex(draft => draft.ChangedAt);
    }

    private static void ConfigureKeys(EntityTypeBuilder<DeletionRow> deletions)
    {
        deletions.Property(deletion => deletion.Kind).HasConversion<string>();
        deletions.HasIndex(deletion => deletion.Subject);
    }

    private static void ConfigureKeys(EntityTypeBuilder<OwnQuestionRow> questions)
    {
        questions.Property(question => question.OwnerKind).HasConversion<string>();
        questions.Property(question => question.State).HasConversion<string>();
        questions.HasIndex(question => new { question.OwnerId, question.Id });
    }

    private static void ConfigureKeys(EntityTypeBuilder<OwnPictureRow> pictures)
    {
        pictures.Property(picture => picture.OwnerKind).HasConversion<string>();
        pictures.HasIndex(picture => new { picture.OwnerId, picture.Name });
    }

    private static void ConfigureKeys(EntityTypeBuilder<ProblemReportRow> reports)
    {
        reports.Property(report => report.Kind).HasConversion<string>();
        reports.HasIndex(report => new { report.ClosedAt, report.Item, report.At });
    }
}
