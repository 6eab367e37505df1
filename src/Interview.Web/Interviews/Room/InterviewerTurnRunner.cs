using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Questions;
using Interview.Web.Interviews.Ai.Turns;

namespace Interview.Web.Interviews.Room;

/// <summary>Runs the app's turn as the interviewer, using the rules or the operator's model.</summary>
internal sealed class InterviewerTurnRunner(
    MockSessions sessions, MockDocuments documents, QuestionBank bank, AiInterviewer model, TimeProvider time)
{
    /// <summary>Whether a turn may have to wait for a model.</summary>
    public bool CanBeSlow => model.IsOn;

    /// <summary>Adds the interviewer's next lines to the round, if there are any.</summary>
    /// <param name="user">The candidate.</param>
    /// <param name="id">The round.</param>
    /// <param name="idle">For how long the candidate hasn't typed, drawn, or spoken.</param>
    /// <param name="cancel">Cancels the turn, leaving its work for the next call.</param>
    /// <returns>Whether the round has changed.</returns>
    public async Task<bool> TakeTurn(Guid user, Guid id, TimeSpan idle, CancellationToken cancel)
    {
        var session = await sessions.Find(user, id, cancel);
        if (session is not { IsAlone: true, IsEnded: false })
        {
            return false;
        }

        var round = Round.Of(bank, session, await documents.Load(session, cancel: cancel));
        if (round is null)
        {
            return false;
        }

        if (!round.IsAssistantLed)
        {
            model.StartWarmUp(round);
        }

        var proposed = ScriptedInterviewer.TakeTurn(round, time.GetUtcNow(), idle);
        if (proposed.Length == 0)
        {
            return false;
        }

        // The reply is dropped if the candidate has moved on in the meantime.
        var reply = await model.Decide(round, proposed, cancel);
        var outcome = await sessions.Add(
            user, id, current => current.Events[^1] == session.Events[^1] ? reply : [], cancel);
        return outcome == MockOutcome.Succeeded;
    }
}
