using Interview.Data.Accounts;
using Interview.Data.Bookmarks;
using Interview.Data.Crash;
using Interview.Data.Drafts;
using Interview.Data.Emails;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Learning;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Problems;
using Interview.Data.Questions;
using Interview.Data.Reminders;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Data.Writing;
using Interview.Questions;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Databases;

/// <summary>A new database and the app's services on it.</summary>
public abstract class Database : IAsyncLifetime
{
    private ServiceProvider? _services;

    public HandClock Clock { get; } = new();

    public SelfGradedBank Bank { get; } = new();

    /// <summary>The question source, which defaults to <see cref="Bank"/>.</summary>
    public IQuestionSource Questions
    {
        get => field ?? Bank;
        init;
    }

    public QuizSessions Sessions => Services.GetRequiredService<QuizSessions>();

    public PracticeCards Cards => Services.GetRequiredService<PracticeCards>();

    public LearnerStates States => Services.GetRequiredService<LearnerStates>();

    public SeenQuestions Met => Services.GetRequiredService<SeenQuestions>();

    public VisitorAccounts Visitors => Services.GetRequiredService<VisitorAccounts>();

    public IdleVisitors Idle => Services.GetRequiredService<IdleVisitors>();

    public SavedSettings Settings => Services.GetRequiredService<SavedSettings>();

    public ChosenModels Models => Services.GetRequiredService<ChosenModels>();

    public SavedItemStore Kept => Services.GetRequiredService<SavedItemStore>();

    public FormDrafts Drafts => Services.GetRequiredService<FormDrafts>();

    public MockSessions Mocks => Services.GetRequiredService<MockSessions>();

    public MockInvitations MockInvitations => Services.GetRequiredService<MockInvitations>();

    public MockDocuments MockDocuments => Services.GetRequiredService<MockDocuments>();

    public MockShareLinks MockShareLinks => Services.GetRequiredService<MockShareLinks>();

    public MockSummaries MockSummaries => Services.GetRequiredService<MockSummaries>();

    public OwnQuestions Own => Services.GetRequiredService<OwnQuestions>();

    public OwnPictures OwnPictures => Services.GetRequiredService<OwnPictures>();

    public ProblemReports Reports => Services.GetRequiredService<ProblemReports>();

    public KnownSkills Skills => Services.GetRequiredService<KnownSkills>();

    public FollowedPlans Plans => Services.GetRequiredService<FollowedPlans>();

    public PlanCalendars Calendars => Services.GetRequiredService<PlanCalendars>();

    public ReviewReminders Reminders => Services.GetRequiredService<ReviewReminders>();

    public PracticeSessions Practice => Services.GetRequiredService<PracticeSessions>();

    public AnswerLog Log => Services.GetRequiredService<AnswerLog>();

    public FirstRuns FirstRuns => Services.GetRequiredService<FirstRuns>();

    public SignIns SignIns => Services.GetRequiredService<SignIns>();

    public LearnerData Data => Services.GetRequiredService<LearnerData>();

    public TeamStore TeamStore => Services.GetRequiredService<TeamStore>();

    public JoinRules JoinRules => Services.GetRequiredService<JoinRules>();

    public AuditLog Audit => Services.GetRequiredService<AuditLog>();

    public TeamQuestionStore TeamQuestions => Services.GetRequiredService<TeamQuestionStore>();

    public QuestionSets Sets => Services.GetRequiredService<QuestionSets>();

    public SetReviews SetReviews => Services.GetRequiredService<SetReviews>();

    public Assessments Assessments => Services.GetRequiredService<Assessments>();

    public Candidates Candidates => Services.GetRequiredService<Candidates>();

    public AssessmentLinks Links => Services.GetRequiredService<AssessmentLinks>();

    public AssessmentSeats Seats => Services.GetRequiredService<AssessmentSeats>();

    public AssessmentResults Results => Services.GetRequiredService<AssessmentResults>();

    public AssessmentReports TeamReports => Services.GetRequiredService<AssessmentReports>();

    public FrozenInterviews FrozenInterviews => Services.GetRequiredService<FrozenInterviews>();

    public Corrections Corrections => Services.GetRequiredService<Corrections>();

    public DeletionRequests DeletionRequests => Services.GetRequiredService<DeletionRequests>();

    public ApiKeys Keys => Services.GetRequiredService<ApiKeys>();

    public IdempotentInvitations Repeatable => Services.GetRequiredService<IdempotentInvitations>();

    public WebhookEndpoints Webhooks => Services.GetRequiredService<WebhookEndpoints>();

    public DeliveryQueue Deliveries => Services.GetRequiredService<DeliveryQueue>();

    public EmailQueue Emails => Services.GetRequiredService<EmailQueue>();

    public TimedEvents TimedEvents => Services.GetRequiredService<TimedEvents>();

    public CandidateData CandidateData => Services.GetRequiredService<CandidateData>();

    public ServiceProvider Services => _services ?? throw new InvalidOperationException("not prepared");

    internal ITransactionRunner Transactions => Services.GetRequiredService<ITransactionRunner>();

    /// <summary>Returns the connection options, creating the database on the first call.</summary>
    public abstract Task<DatabaseOptions> Options();

    public async ValueTask InitializeAsync()
    {
        await CopyTemplate();
        _services = await Start();
        await _services.PrepareInterviewDatabase(TestContext.Current.CancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        if (_services is not null)
        {
            await _services.DisposeAsync();
        }

        await Drop();
        GC.SuppressFinalize(this);
    }

    /// <summary>Builds a new service provider, to simulate another node or a restart.</summary>
    public async Task<ServiceProvider> Start(Action<IServiceCollection>? more = null)
    {
        var services = new ServiceCollection();
        services.AddLogging();
        services.AddSingleton<TimeProvider>(Clock);
        services.AddSingleton(Questions);
        services.AddInterviewData(await Options());
        services.Configure<PasswordHasherOptions>(hasher => hasher.IterationCount = 1); // else a third of all the time
        RevisionGuard.AddTo(services);
        more?.Invoke(services);
        return services.BuildServiceProvider();
    }

    /// <summary>Creates the tables and closes the database.</summary>
    protected async Task Migrate()
    {
        await using var services = await Start();
        await services.PrepareInterviewDatabase(CancellationToken.None);
    }

    internal InterviewDb Context() =>
        Services.GetRequiredService<IDbContextFactory<InterviewDb>>().CreateDbContext();

    /// <summary>Copies the shared, already migrated template, unless the database exists.</summary>
    protected abstract Task CopyTemplate();

    protected abstract Task Drop();
}
