using Interview.Web.Accounts;
using Interview.Web.Accounts.Emails;
using Interview.Web.Hiring;
using Interview.Web.Hiring.Api;
using Interview.Web.Hiring.Assessing;
using Interview.Web.Hiring.Records;
using Interview.Web.Hiring.Reports;
using Interview.Web.Interviews;
using Interview.Web.Interviews.Ai;
using Interview.Web.Interviews.Partners;
using Interview.Web.Interviews.Room;
using Interview.Web.Interviews.Speech;
using Interview.Web.Library.Answering;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Code;
using Interview.Web.Library.Designs;
using Interview.Web.Library.ProblemReports;
using Interview.Web.Library.Questions;
using Interview.Web.Library.Questions.Own;
using Interview.Web.Library.Scenarios;
using Interview.Web.Library.Search;
using Interview.Web.Library.Topics;
using Interview.Web.Shared;
using Interview.Web.Shared.Content;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Fragments;
using Interview.Web.Shared.Visitors;
using Interview.Web.Simulations;
using Interview.Web.Simulations.Catalog;
using Interview.Web.Simulations.Embedding;
using Interview.Web.Simulations.Sandbox;
using Interview.Web.Simulations.Widgets;
using Interview.Web.Site.Curating;
using Interview.Web.Site.Operating;
using Interview.Web.Site.Operating.Users;
using Interview.Web.Site.PersonalData;
using Interview.Web.Study.Explain;
using Interview.Web.Study.Guides;
using Interview.Web.Study.InterviewDay;
using Interview.Web.Study.Offline;
using Interview.Web.Study.Plans;
using Interview.Web.Study.Practice;
using Interview.Web.Study.Reminders;
using Interview.Web.Study.Today;
using Interview.Web.Study.Topics;
using Microsoft.AspNetCore.Antiforgery;

namespace Interview.Web.Site.Hosting;

/// <summary>Registers each feature's services and endpoints.</summary>
internal static class AppFeatures
{
    public static IServiceCollection AddFeatures(this IServiceCollection services, IConfiguration configuration) =>
        services
            .AddToday()
            .AddPerBank<TakeLoader>()
            .AddScenarios()
            .AddPractice()
            .AddCode()
            .AddQuestionImportExport(configuration)
            .AddTeams(configuration)
            .AddTeamApi()
            .AddMocks()
            .AddPartners(configuration)
            .AddAiInterviewer(configuration)
            .AddSpeech(configuration)
            .AddOperating()
            .AddSingleton<IEmailWriter, EmailWriter>()
            .AddPerBank<FragmentCache>()
            .AddPerBank<TopicCatalog>()
            .AddPerBank<BankSearch>()
            .AddPerBank<OwnQuestionSearch>()
            .AddSingleton<LocalInstallation>()
            .AddSingleton<AnswerReceiptProtector>()
            .AddScoped<CurrentLearner>()
            .AddScoped<VisitorProgress>()
            .AddScoped<QuestionListReader>()
            .AddScoped<VisitorMistakes>()
            .AddScoped<VisitorTopics>()
            .AddScoped<ITopicNavigator, TopicNavigator>()
            .AddScoped<ITopicPracticeStarter, TopicPracticeStarter>()
            .AddScoped<VisitorDay>()
            .AddScoped<ITodayList>(provider => provider.GetRequiredService<VisitorDay>())
            .AddSingleton<ProblemReportLimiter>()
            .AddScoped<CuratorAuthorizer>();

    /// <summary>Maps all non-page endpoints.</summary>
    public static void MapFeatures(this IEndpointRouteBuilder app)
    {
        // The API takes a key instead of a cookie. Everything else has to come from this site's own pages.
        app.MapTeamApi();
        var routes = app.MapGroup("").WithMetadata(new RequireAntiforgeryTokenAttribute());
        routes.MapDrafts();
        routes.MapOutageSafeEndpoints();
        routes.MapAccounts();
        routes.MapDataExport();
        routes.MapUsers();
        routes.MapStudy();
        routes.MapBookmarks();
        routes.MapChallenges();
        routes.MapExportDownload();
        routes.MapEditPreviews();
        routes.MapInterviews();
        routes.MapHiring();
        routes.MapOwnImages();
        ExplainEndpoints.MapExplain(routes);
        UnsubscribeEndpoints.Map(routes);
    }

    private static void MapStudy(this IEndpointRouteBuilder routes)
    {
        routes.MapDebriefPreview();
        routes.MapOfflineAnswers();
        routes.MapPlanCalendar();
    }

    private static void MapOutageSafeEndpoints(this IEndpointRouteBuilder routes)
    {
        var content = routes.MapGroup("").WithMetadata(new AvailableInOutageAttribute());
        content.MapQuickSearch();
        content.MapQuestionImages();
        content.MapSandbox();
        content.MapScenarioThumbnails();
        content.MapWidgets();
        content.MapDesignRuns();
        content.MapEmbedding();
    }

    private static void MapInterviews(this IEndpointRouteBuilder routes)
    {
        routes.MapMocks();
        routes.MapMockCalendar();
        routes.MapDocumentVersions();
        routes.MapSpeech();
        AiEndpoints.Map(routes);
        FinishedQuestionEndpoints.Map(routes);
        routes.MapPartners();
    }

    private static void MapHiring(this IEndpointRouteBuilder routes)
    {
        routes.MapTeams();
        routes.MapAssessmentEndpoints();
        routes.MapTeamReports();
        routes.MapRecords();
    }
}
