using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>What happens to matches when one of their people is deleted, or merged into another.</summary>
internal static class LearnerMatches
{
    /// <summary>Deletes the matches in which no one else is left. In the others, the partner's seat stays.</summary>
    public static Task Forget(InterviewDb db, Guid learner) =>
        Of(db, learner).Where(match => match.Seats.Count == 1).ExecuteDeleteAsync();

    /// <summary>Deletes the matches that two accounts of one person had with each other.</summary>
    public static Task Join(InterviewDb db, Guid one, Guid other) =>
        Of(db, one).Where(match => match.Seats.Any(seat => seat.UserId == other)).ExecuteDeleteAsync();

    private static IQueryable<MatchRow> Of(InterviewDb db, Guid learner) => db.Matches.Where(
        match => db.MatchSeats.Where(seat => seat.UserId == learner).Select(seat => seat.MatchId).Contains(match.Id));
}
