using Interview.Mocks.Ai;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Interviews.Ai;

/// <summary>Registers the AI interviewer's services.</summary>
internal static class AiServices
{
    public static IServiceCollection AddAiInterviewer(this IServiceCollection services, IConfiguration configuration)
    {
        // Validate at startup.
        ReadSettings(configuration);
        var roundsPerHour = AiRateLimiter.ReadRoundsPerHour(configuration);
        return services
            .AddMetrics()
            .AddSingleton(provider => ActivatorUtilities.CreateInstance<AiRateLimiter>(provider, roundsPerHour))
            .AddSingleton<AiModels>()
            .AddSingleton<AiEndpoints>()
            .AddTransient<FinishedQuestions>()
            .AddTransient<FinishedQuestionEndpoints>();
    }

    /// <summary>The settings, or null if no model is configured.</summary>
    /// <exception cref="SettingException">A value is invalid.</exception>
    public static AiSettings? ReadSettings(IConfiguration configuration) =>
        SettingException.Wrap(() => AiSettings.Read(key => configuration[key]));
}
