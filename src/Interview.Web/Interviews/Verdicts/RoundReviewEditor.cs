using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;
using Interview.Questions;
using Interview.Web.Interviews.Ai;

namespace Interview.Web.Interviews.Verdicts;

/// <summary>
/// Updates the review of a finished solo round. Each change is validated against the round's current state and stored
/// with its result in one transaction. Each method returns false if the change isn't possible.
/// </summary>
internal sealed class RoundReviewEditor(
    MockSessions sessions, MockDocuments documents, QuestionBank bank, AiReviewer model)
{
    /// <summary>One request, plus two retries if the model doesn't respond.</summary>
    public const int MaxRequests = 3;

    /// <summary>Records which answer is closest to what the candidate said in a deep dive.</summary>
    public Task<bool> SavePick(Guid user, Guid id, DivePick pick) => Update(user, id, (_, review) =>
        pick.Level is >= GradedDive.None and <= (int)InterviewLevel.Staff
        && review.Dives.Any(dive => dive.Number == pick.Dive && dive.CanPick)
            ? [ReviewLog.CreateEvent(pick)]
            : null);

    /// <summary>Confirms a red flag, or a point with one of the candidate's own passages.</summary>
    public Task<bool> Confirm(Guid user, Guid id, string mark, string text) => Update(user, id, (round, review) =>
    {
        if (review.Flags.FirstOrDefault(flag => flag.Id == mark) is { } confirmed)
        {
            return [ReviewLog.CreateEvent(new GradeCorrection(mark, confirmed.Proof))];
        }

        if (review.FindSelfAssessedPoint(mark) is not { } point
            || review.Passages.FirstOrDefault(passage => passage.Text == text) is not { } cited)
        {
            return null;
        }

        var isHelped = RoundGrader.IsHelped(round, point.Place, cited.Line?.Number)
            || (cited.Overlaps(point.Suggestion) && point.Suggestion!.IsHelped);
        var evidence = new GradeEvidence(cited.Line?.Number, cited.Text, isHelped, EvidenceSource.Candidate);
        return [ReviewLog.CreateEvent(new GradeCorrection(mark, evidence))];
    });

    /// <summary>Rejects a point or a red flag.</summary>
    public Task<bool> Reject(Guid user, Guid id, string mark) => Update(user, id, (_, review) =>
        review.FindSelfAssessedPoint(mark) is not null || review.Flags.Any(flag => flag.Id == mark)
            ? [ReviewLog.CreateEvent(new GradeCorrection(mark, Claim: null))]
            : null);

    /// <summary>Undoes a correction in a legacy round, restoring the automatic grade.</summary>
    public Task<bool> Undo(Guid user, Guid id, string mark) => Update(user, id, (round, _) =>
        round.IsLegacy && new ReviewLog(round.Session.Events).FindCorrection(mark) is not null
            ? [ReviewLog.CreateEvent(new GradeCorrection(mark, Claim: null, IsUndone: true))]
            : null);

    /// <summary>Adds the next steps to the coach's list, or removes them.</summary>
    public Task<bool> SetPlanned(Guid user, Guid id, bool isPlanned) => Update(user, id, (_, _) => [], isPlanned);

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

        Round? asked = null;
        var isAsked = await Update(user, id, (round, _) =>
        {
            var log = new ReviewLog((asked = round).Session.Events);
            return log is { Model: null, TimesAsked: < MaxRequests } && log.TimesAsked == timesAsked
                ? [ReviewLog.CreateRequestEvent()]
                : null;
        });

        // Leaving the page doesn't stop it: the operator has paid for the answer.
        if (isAsked && await model.Review(asked!, visitor, CancellationToken.None) is { } found)
        {
            await Update(user, id, (_, _) => [ReviewLog.CreateEvent(found)]);
        }

        return isAsked;
    }

    private async Task<bool> Update(
        Guid user, Guid id, Func<Round, RoundReview, NewMockEvent[]?> change, bool? isPlanned = null)
    {
        if (await sessions.Find(user, id) is not { IsEnded: true } before || !RoundGrader.CanGrade(before))
        {
            return false;
        }

        var papers = await documents.Load(before);
        NewMockEvent[]? changes = null;
        var outcome = await sessions.Add(user, id, session =>
        {
            var log = new ReviewLog(session.Events);
            var round = Round.Of(bank, session, papers);
            changes = round is null ? null : change(round, RoundGrader.Grade(round, log));
            if (changes is null)
            {
                return [];
            }

            var verdict = RoundVerdict.Compute(round!, BuildLogWith(round!, changes));
            return verdict.IsReviewed
                ? [.. changes, ReviewLog.CreateEvent(verdict.ToResult(isPlanned ?? log.Result?.IsPlanned ?? true))]
                : changes;
        });
        return outcome == MockOutcome.Succeeded && changes is not null;
    }

    private static ReviewLog BuildLogWith(Round round, IEnumerable<NewMockEvent> changes) =>
        new(
            round.Session.Events.Concat(
                changes.Select(mockEvent => new MockEvent(0, default, mockEvent.By, mockEvent.Kind, mockEvent.Text))));
}
