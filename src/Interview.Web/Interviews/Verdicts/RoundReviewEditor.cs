using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Prompts;
using Interview.Mocks.Rounds;
using Interview.Mocks.Solo;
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

    /// <summary>Whether the configured model has anything to critique, and hasn't done so yet.</summary>
    public static bool CanRequestCritique(SoloRound solo)
    {
        var hasWork = solo.Round.Board.Area is not null
            || solo.Events.OfType<TextAnswered>().Any(answer => answer.Text.Length > 0);
        var isDue = new ReviewLog(solo.Round.Session.Events) is { Model: null, TimesAsked: < MaxRequests };
        return solo.Plan.Mode == SoloMode.Alone && hasWork && isDue;
    }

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

        SoloRound? solo = null;
        var isRequested = await Update(user, id, (round, log) =>
        {
            solo = SoloRound.Of(round);
            if (solo is not null && CanRequestCritique(solo) && log.TimesAsked == timesAsked)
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
        var review = await model.Review(solo!, visitor, CancellationToken.None);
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
