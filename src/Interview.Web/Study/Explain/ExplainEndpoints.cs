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

    private static IResult Refuse(StepRefusal refusal, Take take, StepForm form, HttpContext context)
    {
        var url = take.Id is { } id ? ExplainUrls.Get(take.Topic, id) : ExplainUrls.Get(take.Topic);
        if (refusal == StepRefusal.Stale)
        {
            // Another tab's text would be lost, so it's shown.
            if (form.ToCommand().Text is { Length: > 0 } text && text != take.Words)
            {
                return new RefusalResult("That wasn't saved, because the page was out of date.", text);
            }

            if (IsRepeat(form, take))
            {
                return TypedResults.LocalRedirect(url);
            }
        }

        DraftCleanupMiddleware.Keep(context);
        return TypedResults.LocalRedirect(QueryHelpers.AddQueryString(url, "refusal", $"{refusal}"));
    }

    /// <summary>Whether the take already has what the form says, as it does after a second click.</summary>
    private static bool IsRepeat(StepForm form, Take take)
    {
        if (take.FindEarlier(form.Version ?? "") is not { } earlier)
        {
            return false;
        }

        return take.Follows(new TakeHandler(earlier, ReadCommand(form, earlier)).Handle());
    }

    private async Task<IResult> Execute(string topic, Guid? id, StepForm form, HttpContext context)
    {
        var user = await context.EnsureVisitor(visitors);

        // If another request is stored first, such as a model's reply, the command is tried on the newer take.
        while (await days.Load(user) is { } day && await loader.Load(topic, day, id) is { } take)
        {
            var handler = new TakeHandler(take, ReadCommand(form, take));
            var after = handler.Handle();
            if (handler.Refusal is { } refusal)
            {
                return Refuse(refusal, take, form, context);
            }

            if (await takes.TrySave(user, take, after, day.Date) is { } saved)
            {
                return TypedResults.LocalRedirect(ExplainUrls.Get(topic, saved));
            }
        }

        return new RefusalResult("That take doesn't exist, or belongs to another browser.", form.ToCommand().Text);
    }
}
