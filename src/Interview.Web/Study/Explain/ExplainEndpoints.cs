using Interview.Data.Explain;
using Interview.Data.Visitors;
using Interview.Mocks.Explain;
using Interview.Mocks.Solo;
using Interview.Web.Interviews.Ai;
using Interview.Web.Interviews.Solo;
using Interview.Web.Shared;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Today;
using Interview.Web.Study.Topics;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Web.Study.Explain;

/// <summary>Handles the buttons of a take. Each is stored before the next screen is shown.</summary>
internal sealed class ExplainEndpoints(TakeLoader loader, Takes takes, DayReader days, VisitorAccounts visitors)
{
    public static void MapExplain(IEndpointRouteBuilder routes)
    {
        routes.MapPost(
            "/explain/{subject}/{name}/step",
            (string subject, string name, Guid? take, [AsParameters] StepForm form, ExplainEndpoints endpoints,
                HttpContext context) => endpoints.Execute($"{subject}/{name}", take, form, context));
        routes.MapPut("/explain/{subject}/{name}/reply", RequestReply);
    }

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

    private static StepCommand ReadCommand(StepForm form, Take take)
    {
        var command = form.ToCommand();
        if (take.Current is not { } step)
        {
            return command;
        }

        var options = step.Prompt.Controls
            .Select((_, index) => FormText.ParseInt(form.Form[ControlField.GetName(index)]));
        return command with { Options = [.. options.OfType<int>()] };
    }

    private static IResult Refuse(StepRefusal refusal, Take take, StepCommand command, HttpContext context)
    {
        var url = take.Id is { } id ? ExplainUrls.Get(take.Topic, id) : ExplainUrls.Get(take.Topic);
        if (refusal != StepRefusal.Stale)
        {
            DraftCleanupMiddleware.Keep(context);
            return TypedResults.LocalRedirect(QueryHelpers.AddQueryString(url, "refusal", $"{refusal}"));
        }

        // A second click sends what's already stored. Another tab's text would be lost, so it's shown.
        if (command.Text.Length > 0 && command.Text != take.Words)
        {
            return new RefusalResult("That wasn't saved, because the page was out of date.", command.Text);
        }

        return TypedResults.LocalRedirect(url);
    }

    private async Task<IResult> Execute(string topic, Guid? id, StepForm form, HttpContext context)
    {
        var user = await context.EnsureVisitor(visitors);

        // If another request is stored first, such as a model's reply, the command is tried on the newer take.
        while (await days.Load(user) is { } day && await loader.Load(topic, day, id) is { } take)
        {
            var command = ReadCommand(form, take);
            var handler = new TakeHandler(take, command);
            var after = handler.Handle();
            if (handler.Refusal is { } refusal)
            {
                return Refuse(refusal, take, command, context);
            }

            if (await takes.TrySave(user, take, after, day.Date) is { } saved)
            {
                return TypedResults.LocalRedirect(ExplainUrls.Get(topic, saved));
            }
        }

        return new RefusalResult("That take doesn't exist, or belongs to another browser.", form.ToCommand().Text);
    }
}
