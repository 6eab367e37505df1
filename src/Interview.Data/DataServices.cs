using System.Reflection;
using Interview.Data.Accounts;
using Interview.Data.Backups;
using Interview.Data.Bookmarks;
using Interview.Data.Code;
using Interview.Data.Drafts;
using Interview.Data.Emails;
using Interview.Data.Learning;
using Interview.Data.Live;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Operating;
using Interview.Data.Outages;
using Interview.Data.Partners;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Problems;
using Interview.Data.Questions;
using Interview.Data.Reading;
using Interview.Data.Reminders;
using Interview.Data.Sessions;
using Interview.Data.Startup;
using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Interviews;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Keys;
using Interview.Data.Teams.Leaks;
using Interview.Data.Teams.Lines;
using Interview.Data.Teams.Marking;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Messages;
using Interview.Data.Teams.People;
using Interview.Data.Teams.Records;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Rounds;
using Interview.Data.Teams.Sets;
using Interview.Data.Teams.Trackers;
using Interview.Data.Teams.Updates;
using Interview.Data.Teams.Webhooks;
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
        .AddService<QuestionSnapshots>()
        .AddService<RunningClocks>()
        .AddService<SiteHeartbeat>()
        .AddHostedService<SiteHeartbeatService>()
        .AddService<SaveMonitor>()
        .AddService<SaveDelayLog>()
        .AddService<SaveDelayCompensator>()
        .AddHostedService<SaveDelayService>()
        .AddService<QuizSessions>()
        .AddService<PracticeSessions>()
        .AddService<PracticeCards>()
        .AddService<OfflineSnapshots>()
        .AddService<TypedAnswers>()
        .AddService<SeenQuestions>()
        .AddService<MockSessions>()
        .AddService<MockInvitations>()
        .AddService<MockDocuments>()
        .AddService<MockShareLinks>()
        .AddService<MockSummaries>()
        .AddService<ShortInterviews>()
        .AddService<OperatingData>()
        .AddService<SiteStates>()
        .AddService<Announcements>();

    private static void AddCode(IServiceCollection services) => services
        .AddService<CodeAttempts>()
        .AddService<SessionCode>()
        .AddService<ExerciseProofs>()
        .AddService<CodingRounds>();

    private static void AddLearners(IServiceCollection services) => services
        .AddService<VisitorAccounts>()
        .AddService<IdleVisitors>()
        .AddService<VisitorHistories>()
        .AddService<DeletedSubjects>()
        .AddService<Learners>()
        .AddService<LearnerStates>()
        .AddService<AnswerLog>()
        .AddService<FirstRuns>()
        .AddService<KnownSkills>()
        .AddService<SavedSettings>()
        .AddService<FormDrafts>()
        .AddService<SavedItemStore>()
        .AddService<OwnQuestions>()
        .AddService<OwnPictures>()
        .AddService<ProblemReports>()
        .AddService<FollowedPlans>()
        .AddService<PlanCalendars>()
        .AddService<ReviewReminders>();

    private static void AddPartners(IServiceCollection services) => services
        .AddService<MatchStore>()
        .AddService<PartnerProfiles>()
        .AddService<Matchmaker>()
        .AddService<PartnerQueue>()
        .AddService<Matches>()
        .AddService<MatchRooms>()
        .AddService<MatchFeedback>()
        .AddService<PartnerReports>()
        .AddService<MatchUpkeep>();

    private static void AddTeams(IServiceCollection services) => services
        .AddService<TeamAuthorizer>()
        .AddService<TeamStore>()
        .AddService<JoinRules>()
        .AddService<OrphanedGrants>()
        .AddService<AuditLog>()
        .AddService<ViewerAccess>()
        .AddService<OutdatedKeys>()
        .AddService<TeamItems>()
        .AddService<QuestionSets>()
        .AddService<SetImports>()
        .AddService<SetLifecycle>()
        .AddService<SetOverviews>()
        .AddService<PendingEditLoader>()
        .AddService<SetUpdatePlanner>()
        .AddService<SetUpdates>()
        .AddService<SetDiscards>()
        .AddService<ItemAutosave>()
        .AddService<ItemHistories>()
        .AddService<QuestionRevisions>()
        .AddService<ItemBatches>()
        .AddService<ItemImports>()
        .AddService<SetReviews>();

    private static void AddAssessments(IServiceCollection services) => services
        .AddService<Assessments>()
        .AddService<Candidates>()
        .AddService<AssessmentLinks>()
        .AddService<AssessmentSeats>()
        .AddService<CandidateQuestionSelector>()
        .AddService<GradedAttempts>()
        .AddService<CohortCache>()
        .AddService<ExposureCounts>()
        .AddService<WrittenAnswers>()
        .AddService<BlindGrading>()
        .AddService<GradingTeams>()
        .AddService<Estimates>()
        .AddService<TypedPassingScores>()
        .AddService<Exposures>()
        .AddService<ModelAnswerMatches>()
        .AddService<AssessmentResults>()
        .AddService<AssessmentReports>()
        .AddService<AttemptTimes>()
        .AddService<CandidateResults>()
        .AddService<CandidateDecisions>()
        .AddService<InterviewDecisions>()
        .AddService<FrozenInterviews>()
        .AddService<LiveInterviewKits>()
        .AddService<LiveInterviews>()
        .AddService<LiveInterviewControls>()
        .AddService<CandidateScreens>()
        .AddService<CandidateProfiles>()
        .AddService<CandidateLists>()
        .AddService<Scorecards>()
        .AddService<Corrections>()
        .AddService<ReportLinks>()
        .AddService<CandidateData>()
        .AddService<DeletionRequests>()
        .AddHostedService<CandidateRetentionService>();

    private static void AddIntegrations(IServiceCollection services) => services
        .AddService<ApiKeys>()
        .AddService<EmailQueue>()
        .AddService<IdempotentInvitations>()
        .AddService<InvitationCopies>()
        .AddService<CandidateReminders>()
        .AddService<EarlierDeadlines>()
        .AddService<DecisionMessages>()
        .AddService<NotificationPreferences>()
        .AddService<NotificationDigests>()
        .AddService<OpenReviews>()
        .AddService<WebhookEndpoints>()
        .AddService<DeliveryQueue>()
        .AddService<FinalResultPublisher>()
        .AddService<TrackedGroups>()
        .AddService<InvitationStatusPublisher>()
        .AddService<CandidateApplications>()
        .AddService<TrackerConnections>()
        .AddService<TrackedCandidates>()
        .AddService<TimedEvents>()
        .AddHostedService<TimedEventService>();

    private static void AddRecords(IServiceCollection services) => services
        .AddService<CandidateFiles>()
        .AddService<PointTables>()
        .AddService<DemographicSurveys>()
        .AddService<DeletionWarnings>();

    private static void AddAccounts(IServiceCollection services)
    {
        services.AddService<SignIns>();
        services.AddService<UsedCodes>();
        services.AddService<LearnerData>();
        services.AddService<UserDirectory>().AddService<UserActs>().AddService<AccountMerges>();

        // Identity loads, modifies, and saves entities within a request, so its context needs change tracking.
        services.AddScoped(provider =>
        {
            var db = provider.GetRequiredService<IDbContextFactory<InterviewDb>>().CreateDbContext();
            db.ChangeTracker.QueryTrackingBehavior = QueryTrackingBehavior.TrackAll;
            return db;
        });
        services.AddIdentityCore<Account>().AddUserStore<AccountStore>();
    }

    /// <summary>Adds a singleton that's made by its only constructor.</summary>
    /// <remarks>The container calls only public constructors, and these services have internal ones.</remarks>
    private static IServiceCollection AddService<T>(this IServiceCollection services)
        where T : class => services.AddSingleton(provider =>
        {
            var constructor = typeof(T)
                .GetConstructors(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
                .Single();
            var arguments = constructor.GetParameters()
                .Select(parameter => provider.GetRequiredService(parameter.ParameterType));
            return (T)constructor.Invoke(BindingFlags.DoNotWrapExceptions, binder: null, [.. arguments], culture: null);
        });

    private static NotifyingTransactionRunner DecorateTransactions(
        ITransactionRunner transactions, IServiceProvider provider) => new(
        new CountingTransactionRunner(
            new RevisingTransactionRunner(transactions), provider.GetRequiredService<PendingWrites>()),
        provider.GetRequiredService<ChangeNotifier>());

    private static void AddDatabase(IServiceCollection services, DatabaseOptions options)
    {
        services.AddService<PendingWrites>().AddService<ChangeNotifier>().AddService<DatabaseStatus>().AddLogging();
        services.AddService<DatabaseIdentity>().AddService<WriteCheck>().AddService<UpgradeRunner>();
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
