using Interview.Data.Explain;
using Interview.Mocks.Solo;
using Interview.Web.Interviews.Ai;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.Explain;

/// <summary>The endpoint that a take's script asks for a model's reply.</summary>
internal static class ExplainEndpoints
{
    public static void MapExplain(IEndpointRouteBuilder routes) =>
        routes.MapPut("/explain/{subject}/{name}/reply", RequestReply);

    /// <summary>Has a model hear the take's answer. A reply that comes late is still kept with the take.</summary>
    private static async Task<IResult> RequestReply(
        [FromQuery(Name = "take")] Guid id, Takes takes, AiEndpoints ai, HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user || await takes.Find(user, id) is not { } take)
        {
            return TypedResults.NotFound();
        }

        return take.Reply is { } stored
            ? AiEndpoints.ToResult(stored)
            : await ai.Hear(take.CreatePrompt(), context, id, Store);

        async Task<ModelReplied> Store(ModelReplied reply)
        {
            // The learner, or another tab's reply, may have changed the take meanwhile.
            while (await takes.Find(user, id) is { } current)
            {
                if (current.Reply is not null
                    || await takes.TrySave(user, current, current.With(reply), today: null) is not null)
                {
                    return current.Reply ?? reply;
                }
            }

            return reply;
        }
    }
}
