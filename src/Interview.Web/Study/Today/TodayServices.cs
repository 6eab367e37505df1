using Interview.Web.Accounts.Merging;
using Interview.Web.Library.Speaking;
using Interview.Web.Shared.Content;
using Interview.Web.Study.Explain;
using Interview.Web.Study.InterviewDay;
using Interview.Web.Study.Plans;

namespace Interview.Web.Study.Today;

/// <summary>Registers the services for the daily study plan.</summary>
internal static class TodayServices
{
    public static IServiceCollection AddToday(this IServiceCollection services) =>
        services
            .AddPerBank<BankSyllabus>()
            .AddPerBank<SpokenQuestions>()
            .AddPerBank<CoachProjection>()
            .AddPerBank<DayReader>()
            .AddPerBank<DayText>()
            .AddPerBank<DayItemUrls>()
            .AddPerBank<DayCache>()
            .AddSingleton<PlanLogWriter>()
            .AddScoped<IFinishedDayKeeper, FinishedDayKeeper>()
            .AddPerBank<DecisionAnswers>()
            .AddPerBank<VisitNavigator>()
            .AddPerBank<DayNavigator>()
            .AddPerBank<InterviewPlans>()
            .AddPerBank<DebriefQuestions>();
}
