using Interview.Web.Shared.Content;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Reminders;

namespace Interview.Web.Study.Practice;

/// <summary>Registers the services that select and schedule practice questions.</summary>
internal static class PracticeServices
{
    public static IServiceCollection AddPractice(this IServiceCollection services) =>
        services.AddPerBank<QuestionPicker>().AddPerBank<ExamGenerator>().AddReminders();
}
