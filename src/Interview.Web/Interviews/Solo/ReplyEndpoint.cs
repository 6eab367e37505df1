using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Prompts;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Questions;
using Interview.Web.Interviews.Ai;
using Interview.Web.Interviews.Room;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Interviews.Solo;

/// <summary>Has a model hear a solo mock's stored answer. A reply that comes late still reaches the report.</summary>
internal static class ReplyEndpoint
{
    /// <summary>Returns null unless the step has words to hear, and can still change.</summary>
    public static string? FindUrl(StepState state, bool isToFollowUp = false)
    {
        var spoken = new SpokenStep(state);
        if (state.IsReadOnly || (isToFollowUp ? spoken.FollowUpWords : spoken.Words).Length == 0)
        {
            return null;
        }

        var url = RoomEndpoints.GetUrl(state.MockState.Session.Id);
        return FormattableString.Invariant(
            $"{url}/reply?step={state.Step.Id}&redo={state.Solo.RedoCount}&followUp={isToFollowUp}");
    }

    public static async Task<IResult> Hear(
        [AsParameters] Target target,
        QuestionBank bank,
        MockSessions sessions,
        MockDocuments documents,
        AiEndpoints ai,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user
            || await sessions.Find(user, target.Id) is not { HasSteps: true } loaded)
        {
            return TypedResults.NotFound();
        }

        var papers = await documents.Load(loaded);
        if (FindStep(loaded) is not { } state)
        {
            return TypedResults.NoContent();
        }

        return new SpokenStep(state).FindReply(target.FollowUp) is { } stored
            ? AiEndpoints.ToResult(stored)
            : await ai.Hear(StepPrompt.Create(state, target.FollowUp), context, target, Store);

        async Task<ModelReplied> Store(ModelReplied reply)
        {
            ModelReplied? earlier = null;
            await sessions.Add(user, target.Id, session =>
            {
                var step = FindStep(session);
                earlier = step is null ? null : new SpokenStep(step).FindReply(target.FollowUp);
                var added = reply with { Step = target.Step, IsToFollowUp = target.FollowUp };
                return step is null || earlier is not null ? [] : step.Solo.AddReply(added);
            });
            return earlier ?? reply;
        }

        // Once another redo has begun, an event would be taken for one of that redo's.
        StepState? FindStep(MockSession session)
        {
            var solo = SoloMock.Of(MockState.Of(bank, session, papers));
            var steps = target.Redo == 0 ? solo?.Steps : solo?.ActiveSteps;
            return solo?.RedoCount == target.Redo
                ? steps!.FirstOrDefault(step => step.Step.IsSpoken && step.Step.Id == target.Step)
                : null;
        }
    }

    /// <summary>The answer to hear.</summary>
    /// <param name="Id">The session's ID.</param>
    /// <param name="Redo">How many redos had begun when it was given.</param>
    public sealed record Target(Guid Id, string Step, int Redo, bool FollowUp);
}
