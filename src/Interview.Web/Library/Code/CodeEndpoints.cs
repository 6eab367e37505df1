using Interview.Data.Code;
using Interview.Data.Visitors;
using Interview.Questions;
using Interview.Web.Library.Answering.Exercises;
using Interview.Web.Library.Code.Judging;
using Interview.Web.Library.Questions;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Library.Code;

/// <summary>Registers the services and non-page endpoints for coding exercises.</summary>
internal static class CodeEndpoints
{
    public static IServiceCollection AddCode(this IServiceCollection services) => services
        .AddSingleton<IJudgeQueue, JudgeQueueAdapter>()
        .AddScoped<CodeRunReplayer>()
        .AddScoped<CodeDrafts>();

    public static void MapCode(this IEndpointRouteBuilder routes) => routes.MapPost("/code/{name}/edit", Edit);

    /// <summary>Puts the code of a link or of an earlier attempt into the editor.</summary>
    private static async Task<IResult> Edit(
        string name,
        [FromForm] string? code,
        QuestionBank bank,
        CodeDrafts drafts,
        VisitorAccounts visitors,
        HttpContext context)
    {
        if (bank.FindExercise(name) is not { } exercise)
        {
            return TypedResults.NotFound();
        }

        if (exercise.Read(code ?? "").Response is { } validCode)
        {
            await drafts.Write(await context.EnsureVisitor(visitors), exercise, validCode);
        }

        return TypedResults.LocalRedirect(QuestionUrls.Get(exercise));
    }
}
