using Interview.Data.Accounts;
using Interview.Data.Bookmarks;
using Interview.Data.Drafts;
using Interview.Data.Emails;
using Interview.Data.Learning;
using Interview.Data.Live;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Operating;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Problems;
using Interview.Data.Questions;
using Interview.Data.Reminders;
using Interview.Data.Sessions;
using Interview.Data.Startup;
using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Keys;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Sets;
using Interview.Data.Teams.Webhooks;
using Interview.Data.Visitors;
using Interview.Data.Writing;
using Interview.Questions;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Interview.Data;

/// <summary>Registers the database and what is kept in it.</summary>
public static class DataServices
{
    /// <summary>
    /// Adds sessions, practice cards, learners with and without accounts, their settings and Data Protection keys. The
    /// container must hold a <see cref="QuestionBank"/> (or another <see cref="IQuestionSource"/>) and a
    /// <see cref="TimeProvider"/>.
    /// </summary>
    /// <param name="services">The container.</param>
    /// <param name="options">Which database.</param>
    /// <exception cref="DatabaseUnavailableException">The connection string cannot be read.</exception>
    public static IServiceCollection AddInterviewData(this IServiceCollection services, DatabaseOptions options)
    {
        AddDatabase(services, options);
        services.TryAddSingleton<IQuestionSource>(provider => provider.GetRequiredService<QuestionBank>());
        AddPractice(services);
        AddDrafts(services);
        services.AddSingleton(provider => new QuizSessions(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<IQuestionSource>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new PracticeCards(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new BestScores(
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new MetQuestions(
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>()));
        services.AddSingleton(provider => new OperatingData(
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        AddLearners(services);
        AddTeams(services);
        AddAssessments(services);
        AddReports(services);
        AddIntegrations(services);
        AddMocks(services);
        AddAccounts(services);

        services.AddDataProtection().SetApplicationName("Interview").PersistKeysToDbContext<InterviewDb>();
        return services;
    }

    /// <summary>
    /// Brings the database to the newest migration. A SQLite file and its folder are created where they are missing;
    /// a PostgreSQL database is the operator's to create.
    /// </summary>
    /// <param name="services">The built container.</param>
    /// <param name="cancel">Stops it.</param>
    /// <exception cref="DatabaseUnavailableException">It cannot be opened or brought up to date.</exception>
    public static Task PrepareInterviewDatabase(this IServiceProvider services, CancellationToken cancel = default) =>
        services.GetRequiredService<Preparation>().Run(services.GetRequiredService<FrozenQuestions>, cancel);

    private static void AddAccounts(IServiceCollection services)
    {
        services.AddSingleton(provider => new SignIns(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new UsedCodes(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new LearnerData(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));

        // Identity reads, changes and saves within a request, so its context remembers what it has read.
        services.AddScoped(provider =>
        {
            var db = provider.GetRequiredService<IDbContextFactory<InterviewDb>>().CreateDbContext();
            db.ChangeTracker.QueryTrackingBehavior = QueryTrackingBehavior.TrackAll;
            return db;
        });
        services.AddIdentityCore<Account>().AddUserStore<AccountStore>();
    }

    private static void AddLearners(IServiceCollection services)
    {
        services.AddSingleton(provider => new VisitorAccounts(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new IdleVisitors(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new SavedSettings(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>()));
        services.AddSingleton(provider => new KeptItems(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new OwnQuestions(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<IQuestionSource>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new OwnPictures(
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>()));
        services.AddSingleton(provider => new ProblemReports(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new FollowedPlans(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new PlanCalendars(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>()));
        services.AddSingleton(provider => new ReviewReminders(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
    }

    private static void AddTeams(IServiceCollection services)
    {
        services.AddSingleton(provider => new TeamDoor(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new Organizations(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new JoinRules(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new Leftovers(provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new AuditLog(provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new TeamItems(
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<OwnQuestions>()));
        services.AddSingleton(provider => new QuestionSets(
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<TeamItems>(),
            provider.GetRequiredService<IQuestionSource>()));
        services.AddSingleton(provider => new SetImports(provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new SetReviews(
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<QuestionSets>()));
    }

    private static void AddAssessments(IServiceCollection services)
    {
        services.AddSingleton(provider => new FrozenQuestions(provider.GetRequiredService<IQuestionSource>()));
        services.AddSingleton(provider => new Papers(provider.GetRequiredService<FrozenQuestions>()));
        services.AddSingleton(provider => new Assessments(provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new Candidates(provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new InvitationEmails(provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new AssessmentLinks(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new AssessmentSeats(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>(),
            new SeatQuestions(provider.GetRequiredService<FrozenQuestions>())));
        services.AddSingleton(provider => new AssessmentResults(
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<Papers>()));
        services.AddSingleton(provider => new AssessmentReports(
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<Papers>()));
        services.AddSingleton(provider => new CandidateReviews(
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<Papers>()));
        services.AddSingleton(provider => new Corrections(
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<TeamItems>(),
            provider.GetRequiredService<IQuestionSource>(),
            provider.GetRequiredService<FrozenQuestions>()));
        services.AddSingleton(provider => new CandidateData(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<Papers>()));
        services.AddHostedService<DeletionRounds>();
    }

    private static void AddReports(IServiceCollection services)
    {
        services.AddSingleton(provider => new AttemptTimes(provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new CandidateDecisions(provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new CandidateInterviews(provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new DeletionRequests(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new ReportLinks(
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<AssessmentReports>()));
        services.AddSingleton(provider => new CandidateResults(
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<AssessmentReports>()));
    }

    private static void AddIntegrations(IServiceCollection services)
    {
        services.AddSingleton(provider => new ApiKeys(
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>()));
        services.AddSingleton(provider => new EmailQueue(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<IDataProtectionProvider>()));
        services.AddSingleton(provider => new RepeatableInvitations(
            provider.GetRequiredService<TeamDoor>(),
            provider.GetRequiredService<EmailQueue>()));
        services.AddSingleton(provider => new WebhookEndpoints(provider.GetRequiredService<TeamDoor>()));
        services.AddSingleton(provider => new DeliveryQueue(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new TimedEvents(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddHostedService<TimedEventRounds>();
    }

    private static void AddMocks(IServiceCollection services) => services
        .AddSingleton<LiveChanges>()
        .AddSingleton(provider => new MockSessions(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<LiveChanges>(),
            provider.GetRequiredService<TimeProvider>()));

    private static void AddDrafts(IServiceCollection services)
    {
        services.AddSingleton(provider => new FormDrafts(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new TypedAnswers(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IQuestionSource>(),
            provider.GetRequiredService<TimeProvider>()));
    }

    private static void AddPractice(IServiceCollection services)
    {
        services.AddSingleton(provider => new PracticeSessions(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new AnswerLog(
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new FirstRuns(
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new QuestionRatings(
            provider.GetRequiredService<ITransactions>(),
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<IQuestionSource>(),
            provider.GetRequiredService<AnswerLog>()));
        services.AddHostedService<RatingRounds>();
        services.AddSingleton(provider => new Learners(
            provider.GetRequiredService<AnswerLog>(),
            provider.GetRequiredService<QuestionRatings>(),
            provider.GetRequiredService<SavedSettings>()));
        services.AddSingleton(provider => new KnownSkills(
            provider.GetRequiredService<IDbContextFactory<InterviewDb>>(),
            provider.GetRequiredService<Learners>()));
    }

    private static AnnouncedTransactions Observed(ITransactions transactions, IServiceProvider provider) => new(
        new CountedTransactions(transactions, provider.GetRequiredService<PendingWrites>()),
        provider.GetRequiredService<LiveChanges>());

    private static void AddDatabase(IServiceCollection services, DatabaseOptions options)
    {
        services.AddSingleton<PendingWrites>();
        if (options.Provider == DatabaseProvider.Sqlite)
        {
            var file = SqliteFile.Of(options);
            services.AddPooledDbContextFactory<SqliteDb>(database => ContextOptions.Use(database, file));
            services.AddSingleton<IDbContextFactory<InterviewDb>, ContextFactory<SqliteDb>>();
            services.AddSingleton(provider => new GroupedTransactions(() => SqliteDb.OpenToWrite(file, provider)));
            services.AddSingleton<ITransactions>(provider =>
                Observed(provider.GetRequiredService<GroupedTransactions>(), provider));
            services.AddHostedService(provider => provider.GetRequiredService<GroupedTransactions>());
            services.AddSingleton<Preparation>(provider =>
                new SqlitePreparation(provider.GetRequiredService<IDbContextFactory<InterviewDb>>(), file));
        }
        else
        {
            var server = PostgreSqlServer.Of(options.ConnectionString);
            services.AddPooledDbContextFactory<PostgreSqlDb>(database => ContextOptions.Use(database, server));
            services.AddSingleton<IDbContextFactory<InterviewDb>, ContextFactory<PostgreSqlDb>>();
            services.AddSingleton<ITransactions>(provider => Observed(
                new RetriedTransactions(provider.GetRequiredService<IDbContextFactory<InterviewDb>>()), provider));
            services.AddSingleton<Preparation>(provider =>
                new PostgreSqlPreparation(provider.GetRequiredService<IDbContextFactory<InterviewDb>>(), server));
            services.AddHostedService(provider => new PostgreSqlChanges(
                server,
                provider.GetRequiredService<LiveChanges>(),
                provider.GetRequiredService<ILogger<PostgreSqlChanges>>()));
        }
    }
}
