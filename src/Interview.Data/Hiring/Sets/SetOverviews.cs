using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets;

/// <summary>Lists a team's question sets with their rows and their use.</summary>
public sealed class SetOverviews(TeamAuthorizer authorizer)
{
    /// <summary>Lists the sets, most recently edited first.</summary>
    public Task<IReadOnlyList<SetOverview>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<SetOverview>>(user, teamId, TeamRight.Read, async context =>
        {
            var tests = context.QueryAllAssessments();
            var interviews = context.QueryInterviews();
            return await context.QuerySets()
                .OrderByDescending(row => row.ChangedAt)
                .Select(row => new SetOverview(row.Id, row.Title, QuestionSets.ParseDraft(row), row.ChangedAt)
                {
                    IsArchived = row.IsArchived,
                    IsUsed = tests.Any(test => test.SetId == row.Id)
                        || interviews.Any(interview => interview.SetId == row.Id),
                    Interviews = interviews.Count(
                        interview => interview.SetId == row.Id && interview.CanceledAt == null),
                })
                .ToListAsync(cancel);
        }, cancel);
}

/// <summary>A question set in the team's table.</summary>
public sealed record SetOverview(Guid Id, string Title, SetDefinition Draft, DateTimeOffset ChangedAt)
{
    public bool IsArchived { get; init; }

    /// <summary>Whether it has a test or an interview, which keeps it from being deleted.</summary>
    public bool IsUsed { get; init; }

    /// <summary>The number of its interviews that weren't canceled.</summary>
    public int Interviews { get; init; }
}
