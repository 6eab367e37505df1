using Interview.Data.Sessions;
using Interview.Mocks.Ai;
using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;
using Interview.Web.Interviews.Speech;
using Interview.Web.Library.Speaking;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Interviews.Ai;

/// <summary>Answers the scripts that ask a model. They use PUT, which another site's page can't send.</summary>
internal sealed class AiEndpoints(AiModels models, SpeechClient speech, TimedActivities activities)
{
    public static void Map(IEndpointRouteBuilder routes) =>
        routes.MapGet("/speak/listeners", (AiEndpoints endpoints, HttpContext context) => endpoints.List(context));

    public static IResult ToResult(ModelReplied reply) => TypedResults.Ok(ReplyView.Create(reply));

    /// <summary>Says why there's no reply. With status 200, the page shows the reason, and goes on.</summary>
    public static IResult Refuse(string? problem, int status = StatusCodes.Status200OK) =>
        TypedResults.Json(new { Problem = problem }, statusCode: status);

    /// <summary>Has the visitor's model hear an answer, and returns its reply or the cause of its failure.</summary>
    /// <param name="key">Identifies the answer, if it's stored.</param>
    /// <param name="store">Stores the reply, and returns the one that's kept, which may be another tab's.</param>
    public async Task<IResult> Hear(
        AnswerPrompt? prompt, HttpContext context, object? key, Func<ModelReplied, Task<ModelReplied>> store)
    {
        if (prompt is null || await models.Find(context) is not { } model)
        {
            return TypedResults.NoContent();
        }

        var outcome = await Send(model, prompt.Build(), text => prompt.Parse(model.ModelName, text), context, key);
        return outcome.Reply is null ? Fail(outcome, context) : ToResult(await store(outcome.Reply));
    }

    /// <summary>Has the visitor's model answer their question, and returns its reply or why it failed.</summary>
    public async Task<IResult> Ask(WhyPrompt prompt, HttpContext context)
    {
        if (await models.Find(context) is not { } model)
        {
            return TypedResults.NoContent();
        }

        var outcome = await Send(model, prompt.Build(), prompt.Parse, context, key: null);
        return outcome.Reply is null ? Fail(outcome, context) : TypedResults.Ok(new { outcome.Reply });
    }

    /// <summary>Says who would get a visitor's words, so that the page can tell them first.</summary>
    private async Task<IResult> List(HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        return TypedResults.Ok(new { Model = (await models.Find(context))?.ModelName, speech.CanTranscribe });
    }

    private async Task<ModelOutcome<T>> Send<T>(
        AiInterviewer model, ChatRequest request, Func<string, T?> parse, HttpContext context, object? key)
        where T : class
    {
        if (context.User.GetVisitorId() is { } user && await activities.IsInHiringTest(user, context.RequestAborted))
        {
            const string Problem = "The model doesn't answer while you're taking a hiring test.";
            return new(Reply: null, Problem, Problem);
        }

        return await model.Ask(request, parse, context, key);
    }

    private IResult Fail<T>(ModelOutcome<T> outcome, HttpContext context)
        where T : class => Refuse(models.IsOwner(context) ? outcome.Detail : outcome.Problem);
}
