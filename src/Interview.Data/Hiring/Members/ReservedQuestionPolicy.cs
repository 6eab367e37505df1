using Interview.Data.Model;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Members;

/// <summary>Decides which teams get the reserved questions.</summary>
/// <param name="AllowsAll">Whether the operator gives them to every team.</param>
/// <param name="TeamIds">The teams that the operator adds to those that got them when they were created.</param>
public sealed record ReservedQuestionPolicy(bool AllowsAll, IReadOnlyList<Guid> TeamIds)
{
    internal bool Allows(TeamRow team) =>
        AllowsAll || !team.LacksReservedQuestions || TeamIds.Contains(team.Id);

    /// <summary>Lists the reserved questions, or none if the team doesn't get them.</summary>
    internal async Task<IEnumerable<Question>> ListAllowed(
        TeamContext context, IQuestionSource bank, CancellationToken cancel)
    {
        var team = await context.Db.Teams.SingleOrDefaultAsync(row => row.Id == context.TeamId, cancel);
        return team is not null && Allows(team) ? bank.ReservedQuestions : [];
    }
}
