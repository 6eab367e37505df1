using Interview.Data.Code;
using Interview.Web.Library.Answering.Exercises;
using Interview.Web.Library.Code.Judging;

namespace Interview.Web.Library.Code;

/// <summary>Registers the services for coding exercises.</summary>
internal static class CodeServices
{
    public static IServiceCollection AddCode(this IServiceCollection services) => services
        .AddSingleton<IJudgeQueue, JudgeQueueAdapter>()
        .AddScoped<CodeRunReplayer>()
        .AddScoped<CodeDrafts>();
}
