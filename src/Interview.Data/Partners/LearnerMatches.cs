using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Updates matches when a participant is deleted or merged into another account.</summary>
internal static class LearnerMatches
{
    /// <summary>Returns the partners' seats that hold feedback from a learner.</summary>
    public static IQueryable<MatchSeatRow> ListSeatsWithFeedbackFrom(InterviewDb db, Guid learner) =>
        QueryForLearner(db, learner)
            .SelectMany(match => match.Seats)
            .Where(seat => seat.UserId != learner && seat.Feedback != null);

    /// <summary>
    /// Deletes the matches in which no one else is left. In the others, the partner keeps their seat and the feedback
    /// that they can read, without the learner's name.
    /// </summary>
    public static async Task RemoveLearner(InterviewDb db, Guid learner)
    {
        foreach (var seat in await ListSeatsWithFeedbackFrom(db, learner).ToListAsync())
        {
            var isWithheld = seat is { FeedbackShownAt: null, FeedbackDueAt: null };
            var feedback = isWithheld ? null : Anonymize(seat.Feedback!);
            db.MarkLearnerChanged(seat.UserId);
            await db.MatchSeats.Where(row => row.MatchId == seat.MatchId && row.UserId == seat.UserId)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Feedback, feedback));
        }

        await QueryForLearner(db, learner).Where(match => match.Seats.Count == 1).ExecuteDeleteAsync();
    }

    /// <summary>Deletes the matches that two accounts of one person had with each other.</summary>
    public static Task DeleteMatchesBetween(InterviewDb db, Guid first, Guid other) =>
        QueryForLearner(db, first).Where(match => match.Seats.Any(seat => seat.UserId == other)).ExecuteDeleteAsync();

    private static string Anonymize(string feedbackJson)
    {
        var feedback = PartnerFeedback.FromJson(feedbackJson) with { From = "Anonymous" };
        return feedback.ToJson();
    }

    private static IQueryable<MatchRow> QueryForLearner(InterviewDb db, Guid learner) => db.Matches.Where(
        match => db.MatchSeats.Where(seat => seat.UserId == learner).Select(seat => seat.MatchId).Contains(match.Id));
}
