using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Prompts;
using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;
using Interview.Questions;

namespace Interview.Web.Interviews.Verdicts;

/// <summary>
/// Updates the review of a finished round. Each change is validated against the round's current state and stored
/// with its result in one transaction. Each method returns false if the change isn't possible.
/// </summary>
internal sealed class RoundReviewEditor(MockSessions sessions, MockDocuments documents, QuestionBank bank)
{
    /// <summary>A legacy round would count a model's marks without asking, which would regrade it.</summary>
    public static bool AllowsAiReview(Round round) =>
        round is { IsLegacy: false, Session: { IsEnded: true, IsAssessed: false, Role: MockRole.Candidate } };

    /// <summary>Adds the next steps to the coach's list, or removes them.</summary>
    public Task<bool> SetPlanned(Guid user, Guid id, bool isPlanned) => Update(user, id, (round, log) =>
        round.Session.HasSteps ? null : RoundVerdict.Load(round, log).ToEvents(round, isPlanned));

    /// <summary>Stores the reply of the candidate's own assistant. It changes no test result.</summary>
    public Task<bool> SaveReply(Guid user, Guid id, string reply) => Update(user, id, (round, _) =>
    {
        if (!AllowsAiReview(round) || new AiReviewParser(round).ParsePasted(reply) is not { } review)
        {
            return null;
        }

        var stored = ReviewLog.CreateEvent(review);
        if (!round.IsAssistantLed)
        {
            return [stored];
        }

        // An assistant's round from data format 6 takes its marks from the reply.
        var added = new MockEvent(Number: 0, At: default, stored.By, stored.Kind, stored.Text);
        return [stored, .. RoundVerdict.Compute(round, new ReviewLog(round.Session.Events.Add(added))).ToEvents(round)];
    });

    private async Task<bool> Update(Guid user, Guid id, Func<Round, ReviewLog, NewMockEvent[]?> change)
    {
        if (await sessions.Find(user, id) is not { IsEnded: true } loadedSession)
        {
            return false;
        }

        var papers = await documents.Load(loadedSession);
        NewMockEvent[]? changes = null;
        var outcome = await sessions.Add(user, id, session =>
        {
            var round = Round.Of(bank, session, papers);
            changes = round is null ? null : change(round, new ReviewLog(session.Events));
            return changes ?? [];
        });
        return outcome == MockOutcome.Succeeded && changes is not null;
    }
}
