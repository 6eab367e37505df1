using Interview.Data.Model;
using Interview.Practice.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Exchanges feedback between partners. It's revealed once both have sent it, or after a day.</summary>
public sealed class MatchFeedback(MatchStore store)
{
    /// <summary>Submits a user's feedback on the session they conducted. It can be sent only once.</summary>
    public Task<Result<Done>> Send(
        Guid user, Guid match, PartnerFeedback feedback, CancellationToken cancel = default) =>
        store.Update(user, match, async (context, seat) =>
        {
            var view = await MatchViewBuilder.Build(context, seat);
            if (view.SessionToRate is null)
            {
                return new MatchRefusal.FeedbackNotDue();
            }

            if (feedback.FindRefusal() is { } refusal)
            {
                return refusal;
            }

            // Feedback from someone who was reported is saved but never shown, so they don't learn of the report.
            seat.HasSentFeedback = true;
            if (seat.Other is { } recipient)
            {
                var signed = feedback with { From = view.OwnName };
                recipient.Feedback = signed.ToJson();
                recipient.FeedbackDueAt = recipient.Report is null ? context.Now + Deadlines.ToSendFeedback : null;
            }

            var haveAllInterviewersSent = seat.Match.Seats.TrueForAll(row => row.HasSentFeedback || !row.Asks);
            if (haveAllInterviewersSent)
            {
                seat.Match.Seats.ForEach(row => Release(context, row));
            }

            return new Done();
        }, cancel);

    /// <summary>Lists the feedback revealed to a user, oldest first, with the time each was revealed.</summary>
    public async Task<IReadOnlyList<(DateTimeOffset At, PartnerFeedback Feedback)>> ListReceived(
        Guid user, CancellationToken cancel = default)
    {
        var seats = await store.Read(
            context => context.Db.MatchSeats
                .Where(seat => seat.UserId == user && seat.FeedbackShownAt != null)
                .OrderBy(seat => seat.FeedbackShownAt)
                .ToListAsync(cancel),
            cancel);
        return seats.ConvertAll(seat => (seat.FeedbackShownAt!.Value, PartnerFeedback.FromJson(seat.Feedback!)));
    }

    /// <summary>Releases a seat's pending feedback, if any.</summary>
    internal static void Release(MatchContext context, MatchSeatRow seat)
    {
        if (seat.FeedbackDueAt is not null)
        {
            seat.FeedbackDueAt = null;
            seat.FeedbackShownAt = context.Now;
            context.Db.MarkLearnerChanged(seat.UserId);
        }
    }
}
