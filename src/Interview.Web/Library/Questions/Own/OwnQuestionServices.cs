using Interview.Web.Library.Questions.Imports;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Registers the services that import and export learners' own questions.</summary>
internal static class OwnQuestionServices
{
    public static IServiceCollection AddQuestionImportExport(
        this IServiceCollection services, IConfiguration configuration)
    {
        var scannerEndpoint = VirusScanner.ReadEndpoint(configuration);
        return services
            .AddSingleton(provider => new VirusScanner(
                scannerEndpoint,
                provider.GetRequiredService<TimeProvider>(),
                provider.GetRequiredService<ILogger<VirusScanner>>()))
            .AddSingleton<OwnQuestionImporter>()
            .AddSingleton<OwnQuestionExporter>();
    }
}
