using Interview.Data.Accounts;
using Interview.Data.Backups;
using Interview.Data.Bookmarks;
using Interview.Data.Code;
using Interview.Data.Drafts;
using Interview.Data.Emails;
using Interview.Data.Explain;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Learning;
using Interview.Data.Live;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Operating;
using Interview.Data.Outages;
using Interview.Data.Partners;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Presses;
using Interview.Data.Problems;
using Interview.Data.Questions;
using Interview.Data.Reading;
using Interview.Data.Reminders;
using Interview.Data.Sessions;
using Interview.Data.Startup;
using Interview.Data.Upgrades;
using Interview.Data.Visitors;
using Interview.Data.Writing;
using Interview.Questions;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Interview.Data;

/// <summary>Registers the database and the data services.</summary>
public static class DataServices
{
    /// <summary>
    /// Adds sessions, practice cards, learners with and without accounts, their settings and Data Protection keys. The
    /// container must hold a <see cref="QuestionBank"/> (or another <see cref="IQuestionSource"/>).
    /// </summary>
    /// <exception cref="DatabaseUnavailableException">The connection string cannot be read.</exception>
    public static IServiceCollection AddInterviewData(this IServiceCollection services, DatabaseOptions options)
    {
        AddDatabase(services, options);
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<IQuestionSource>(provider => provider.GetRequiredService<QuestionBank>());
        services.TryAddSingleton(new PartnerOptions());
        services.TryAddSingleton(new ReservedQuestionPolicy(AllowsAll: false, []));
        services.TryAddSingleton<IJudgeQueue, InlineJudgeQueue>();
        AddSessions(services);
        AddCode(services);
        AddLearners(services);
        AddPartners(services);
        AddTeams(services);
        AddAssessments(services);
        AddIntegrations(services);
        AddRecords(services);
        AddAccounts(services);

        services.AddDataProtection().SetApplicationName("Interview").PersistKeysToDbContext<InterviewDb>();
        return services;
    }

    /// <summary>
    /// Applies pending migrations and upgrade steps. Creates a missing SQLite file and folder; a PostgreSQL database
    /// must already exist.
    /// </summary>
    /// <exception cref="DatabaseUnavailableException">The database can't be opened or migrated.</exception>
    public static Task PrepareInterviewDatabase(this IServiceProvider services, CancellationToken cancel = default) =>
        services.GetRequiredService<DatabaseInitializer>().Run(cancel);

    private static void AddSessions(IServiceCollection services) => services
        .AddSingleton<QuestionSnapshots>()
        .AddSingleton<RunningClocks>()
        .AddSingleton<SiteHeartbeat>()
        .AddHostedService<SiteHeartbeatService>()
        .AddSingleton<SaveMonitor>()
        .AddSingleton<SaveDelayLog>()
        .AddSingleton<SaveDelayCompensator>()
        .AddHostedService<SaveDelayService>()
        .AddSingleton<QuizSessions>()
        .AddSingleton<PracticeSessions>()
        .AddSingleton<PracticeCards>()
        .AddSingleton<OfflineSnapshots>()
        .AddSingleton<TypedAnswers>()
        .AddSingleton<SeenQuestions>()
        .AddSingleton<TimedActivities>()
        .AddSingleton<MockSessions>()
        .AddSingleton<MockInvitations>()
        .AddSingleton<MockDocuments>()
        .AddSingleton<MockShareLinks>()
        .AddSingleton<MockSummaries>()
        .AddSingleton<ShortMocks>()
        .AddSingleton<Takes>()
        .AddSingleton<OperatingData>()
        .AddSingleton<SiteStates>()
        .AddSingleton<Announcements>();

    private static void AddCode(IServiceCollection services) => services
        .AddSingleton<CodeAttempts>()
        .AddSingleton<SessionCode>()
        .AddSingleton<ExerciseProofs>()
        .AddSingleton<TimedExercises>();

    private static void AddLearners(IServiceCollection services) => services
        .AddSingleton<VisitorAccounts>()
        .AddSingleton<IdleVisitors>()
        .AddSingleton<VisitorHistories>()
        .AddSingleton<DeletedSubjects>()
        .AddSingleton<Learners>()
        .AddSingleton<LearnerStates>()
        .AddSingleton<AnswerLog>()
        .AddSingleton<FirstRuns>()
        .AddSingleton<KnownSkills>()
        .AddSingleton<SavedSettings>()
        .AddSingleton<ChosenModels>()
        .AddSingleton<FormDrafts>()
        .AddSingleton<PressLog>()
        .AddSingleton<SavedItemStore>()
        .AddSingleton<OwnQuestions>()
        .AddSingleton<OwnPictures>()
        .AddSingleton<ProblemReports>()
        .AddSingleton<FollowedPlans>()
        .AddSingleton<PlanCalendars>()
        .AddSingleton<ReviewReminders>();

    private static void AddPartners(IServiceCollection services) => services
        .AddSingleton<MatchStore>()
        .AddSingleton<PartnerProfiles>()
        .AddSingleton<Matchmaker>()
        .AddSingleton<PartnerQueue>()
        .AddSingleton<Matches>()
        .AddSingleton<MatchRooms>()
        .AddSingleton<MatchFeedback>()
        .AddSingleton<PartnerReports>()
        .AddSingleton<MatchUpkeep>();

    private static void AddTeams(IServiceCollection services) => services
        .AddSingleton<TeamAuthorizer>()
        .AddSingleton<TeamStore>()
        .AddSingleton<JoinRules>()
        .AddSingleton<OrphanedGrants>()
        .AddSingleton<AuditLog>()
        .AddSingleton<ViewerAccess>()
        .AddSingleton<OutdatedKeys>()
        .AddSingleton<TeamQuestionStore>()
        .AddSingleton<QuestionSets>()
        .AddSingleton<SetImports>()
        .AddSingleton<SetLifecycle>()
        .AddSingleton<SetOverviews>()
        .AddSingleton<PendingEditLoader>()
        .AddSingleton<SetUpdatePlanner>()
        .AddSingleton<SetUpdates>()
        .AddSingleton<SetDiscards>()
        .AddSingleton<TeamQuestionAutosave>()
        .AddSingleton<TeamQuestionHistories>()
        .AddSingleton<QuestionRevisions>()
        .AddSingleton<TeamQuestionBatches>()
        .AddSingleton<TeamQuestionImports>()
        .AddSingleton<SetReviews>();

    private static void AddAssessments(IServiceCollection services) => services
        .AddSingleton<Assessments>()
        .AddSingleton<Candidates>()
        .AddSingleton<AssessmentLinks>()
        .AddSingleton<AssessmentSeats>()
        .AddSingleton<CandidateQuestionSelector>()
        .AddSingleton<GradedAttempts>()
        .AddSingleton<CohortCache>()
        .AddSingleton<ExposureCounts>()
        .AddSingleton<WrittenAnswers>()
        .AddSingleton<BlindGrading>()
        .AddSingleton<GradingTeams>()
        .AddSingleton<Estimates>()
        .AddSingleton<TypedPassingScores>()
        .AddSingleton<Exposures>()
        .AddSingleton<ModelAnswerMatches>()
        .AddSingleton<AssessmentResults>()
        .AddSingleton<AssessmentReports>()
        .AddSingleton<AttemptTimes>()
        .AddSingleton<CandidateResults>()
        .AddSingleton<CandidateDecisions>()
        .AddSingleton<InterviewDecisions>()
        .AddSingleton<FrozenInterviews>()
        .AddSingleton<LiveInterviewKits>()
        .AddSingleton<LiveInterviews>()
        .AddSingleton<TestAnswers>()
        .AddSingleton<LiveInterviewControls>()
        .AddSingleton<CandidateScreens>()
        .AddSingleton<CandidateProfiles>()
        .AddSingleton<CandidateLists>()
        .AddSingleton<Scorecards>()
        .AddSingleton<Corrections>()
        .AddSingleton<ReportLinks>()
        .AddSingleton<CandidateData>()
        .AddSingleton<DeletionRequests>()
        .AddHostedService<CandidateRetentionService>();

    private static void AddIntegrations(IServiceCollection services) => services
        .AddSingleton<ApiKeys>()
        .AddSingleton<EmailEncryption>()
        .AddSingleton<EmailQueue>()
        .AddSingleton<IdempotentInvitations>()
        .AddSingleton<InvitationCopies>()
        .AddSingleton<CandidateReminders>()
        .AddSingleton<DecisionMessages>()
        .AddSingleton<NotificationPreferences>()
        .AddSingleton<NotificationDigests>()
        .AddSingleton<OpenReviews>()
        .AddSingleton<WebhookEndpoints>()
        .AddSingleton<DeliveryQueue>()
        .AddSingleton<FinalResultPublisher>()
        .AddSingleton<TrackedGroups>()
        .AddSingleton<InvitationStatusPublisher>()
        .AddSingleton<CandidateApplications>()
        .AddSingleton<TrackerConnections>()
        .AddSingleton<TrackedCandidates>()
        .AddSingleton<TimedEvents>()
        .AddHostedService<TimedEventService>();

    private static void AddRecords(IServiceCollection services) => services
        .AddSingleton<CandidateFiles>()
        .AddSingleton<PointTables>()
        .AddSingleton<DemographicSurveys>()
        .AddSingleton<DeletionWarnings>();

    private static void AddAccounts(IServiceCollection services)
    {
        services.AddSingleton<SignIns>();
        services.AddSingleton<UsedCodes>();
        services.AddSingleton<LearnerData>();
        services.AddSingleton<UserDirectory>().AddSingleton<UserActions>().AddSingleton<AccountMerges>();

        // Identity loads, modifies, and saves entities within a request, so its context needs change tracking.
        services.AddScoped(provider =>
        {
            var db = provider.GetRequiredService<IDbContextFactory<InterviewDb>>().CreateDbContext();
            db.ChangeTracker.QueryTrackingBehavior = QueryTrackingBehavior.TrackAll;
            return db;
        });
        services.AddIdentityCore<Account>().AddUserStore<AccountStore>();
    }

    private static NotifyingTransactionRunner DecorateTransactions(
        ITransactionRunner transactions, IServiceProvider provider) => new(
        new CountingTransactionRunner(
            new RevisingTransactionRunner(transactions), provider.GetRequiredService<PendingWrites>()),
        provider.GetRequiredService<ChangeNotifier>());

    private static void AddDatabase(IServiceCollection services, DatabaseOptions options)
    {
        services.AddSingleton<PendingWrites>().AddSingleton<ChangeNotifier>().AddSingleton<DatabaseStatus>();
        services.AddLogging();
        services.AddSingleton<DatabaseIdentity>().AddSingleton<WriteCheck>().AddSingleton<UpgradeRunner>();
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<AutomaticCopyFinder>(provider, options));
        services.AddHostedService<CopyRetentionService>();
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<DatabaseUpgrade>(provider, options));
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<DatabaseOrigin>(provider, options));
        if (options.Provider == DatabaseProvider.Sqlite)
        {
            AddSqlite(services, SqliteFile.Of(options));
        }
        else
        {
            AddPostgreSql(services, PostgreSqlServer.Of(options.ConnectionString));
        }
    }

    private static void AddSqlite(IServiceCollection services, SqliteFile file)
    {
        services.AddPooledDbContextFactory<SqliteDb>(database => ContextOptions.Use(database, file));
        services.AddSingleton<IDbContextFactory<InterviewDb>, ContextFactory<SqliteDb>>();
        services.AddSingleton<IQueryRunner>(
            provider => ActivatorUtilities.CreateInstance<SqliteQueryRunner>(provider, file));
        services.AddSingleton(
            provider => new GroupCommitTransactionRunner(() => SqliteDb.OpenForWriting(file, provider)));
        services.AddSingleton<ITransactionRunner>(provider =>
            DecorateTransactions(provider.GetRequiredService<GroupCommitTransactionRunner>(), provider));
        services.AddHostedService(
            provider => ActivatorUtilities.CreateInstance<SqliteCheckpointService>(provider, file));
        services.AddHostedService(provider => provider.GetRequiredService<GroupCommitTransactionRunner>());
        services.AddSingleton<DatabaseInitializer>(
            provider => ActivatorUtilities.CreateInstance<SqliteInitializer>(provider, file));
    }

    private static void AddPostgreSql(IServiceCollection services, PostgreSqlServer server)
    {
        services.AddSingleton(new PoolSwitchInterceptor(server));
        services.AddPooledDbContextFactory<PostgreSqlDb>((provider, database) =>
        {
            ContextOptions.Use(database, server);
            database.AddInterceptors(
                new FailFastInterceptor(provider.GetRequiredService<DatabaseStatus>()),
                provider.GetRequiredService<PoolSwitchInterceptor>(),
                new ReadOnlyErrorInterceptor());
        });
        services.AddHostedService(provider => ActivatorUtilities.CreateInstance<PostgreSqlMonitor>(provider, server));
        services.AddSingleton<IDbContextFactory<InterviewDb>, ContextFactory<PostgreSqlDb>>();
        services.AddSingleton<IQueryRunner, PostgreSqlQueryRunner>();
        services.AddSingleton<ITransactionRunner>(provider => DecorateTransactions(
            new RetryingTransactionRunner(provider.GetRequiredService<IDbContextFactory<InterviewDb>>()),
            provider));
        services.AddSingleton<DatabaseInitializer>(provider =>
            ActivatorUtilities.CreateInstance<PostgreSqlInitializer>(provider, server));
        services.AddHostedService(provider => new PostgreSqlChangeListener(
            server,
            provider.GetRequiredService<ChangeNotifier>(),
            provider.GetRequiredService<ILogger<PostgreSqlChangeListener>>()));
    }
}
