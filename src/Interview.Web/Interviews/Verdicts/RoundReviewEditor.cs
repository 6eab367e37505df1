using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Prompts;
using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;
using Interview.Questions;
using Interview.Web.Interviews.Ai;

namespace Interview.Web.Interviews.Verdicts;

/// <summary>
/// Updates the review of a finished round. Each change is validated against the round's current state and stored
/// with its result in one transaction. Each method returns false if the change isn't possible.
/// </summary>
internal sealed class RoundReviewEditor(
    MockSessions sessions, MockDocuments documents, QuestionBank bank, AiReviewer model)
{
    /// <summary>One request, plus two retries if the model doesn't respond.</summary>
    public const int MaxRequests = 3;

    /// <summary>A legacy round would count a model's marks without asking, which would regrade it.</summary>
    public static bool AllowsAiReview(Round round) =>
        round is { IsLegacy: false, Session: { IsEnded: true, IsAssessed: false, Role: MockRole.Candidate } };

    /// <summary>Saves the candidate's answers for points, red flags, and deep dives.</summary>
    public Task<bool> Save(Guid user, Guid id, Dictionary<string, string[]> answers) =>
        Update(user, id, (round, _) => ReviewAnswers.ToEvents(round, answers));

    /// <summary>Undoes a correction in a legacy round, restoring the automatic grade.</summary>
    public Task<bool> Undo(Guid user, Guid id, string mark) => Update(user, id, (round, log) =>
    {
        if (!round.IsLegacy || log.FindCorrection(mark) is not { } correction)
        {
            return null;
        }

        return ReviewAnswers.WithVerdict(round, [ReviewLog.CreateEvent(correction with { IsUndone = true })]);
    });

    /// <summary>Adds the next steps to the coach's list, or removes them.</summary>
    public Task<bool> SetPlanned(Guid user, Guid id, bool isPlanned) => Update(user, id, (round, log) =>
    {
        var verdict = RoundVerdict.Load(round, log);
        if (verdict is not { IsReviewed: true })
        {
            return null;
        }

        return [ReviewLog.CreateEvent(verdict), ReviewLog.CreateEvent(verdict.ToResult(round, isPlanned))];
    });

    /// <summary>Stores the reply of the candidate's own assistant. It changes no test result.</summary>
    public Task<bool> SaveReply(Guid user, Guid id, string reply) => Update(user, id, (round, _) =>
    {
        if (!AllowsAiReview(round) || new AiReviewParser(round).ParsePasted(reply) is not { } review)
        {
            return null;
        }

        // A round that the assistant conducted has no other review.
        NewMockEvent[] events = [ReviewLog.CreateEvent(review)];
        return round.IsAssistantLed ? ReviewAnswers.WithVerdict(round, events) : events;
    });

    /// <summary>Has the model review the round. Returns false only if no request was made.</summary>
    /// <param name="user">The candidate.</param>
    /// <param name="id">The round.</param>
    /// <param name="timesAsked">
    /// The request count that the page last saw, which prevents duplicates from two tabs.
    /// </param>
    /// <param name="visitor">The HTTP request, for rate limiting.</param>
    public async Task<bool> RequestAiReview(Guid user, Guid id, int timesAsked, HttpContext visitor)
    {
        if (!model.IsOn)
        {
            return false;
        }

        Round? roundToReview = null;
        var isRequested = await Update(user, id, (round, log) =>
        {
            roundToReview = round;
            var allowsReview = AllowsAiReview(round) && !round.IsAssistantLed;
            var canRequest = log is { Model: null, TimesAsked: < MaxRequests };
            if (allowsReview && canRequest && log.TimesAsked == timesAsked)
            {
                return [ReviewLog.CreateRequestEvent()];
            }

            return null;
        });

        if (!isRequested)
        {
            return false;
        }

        // Leaving the page doesn't cancel the request, because the operator has already paid for the answer.
        var review = await model.Review(roundToReview!, visitor, CancellationToken.None);
        if (review is not null)
        {
            await Update(user, id, (_, log) => log.Model is null ? [ReviewLog.CreateEvent(review)] : null);
        }

        return true;
    }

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
