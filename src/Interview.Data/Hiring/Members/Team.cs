using System.Collections.Immutable;

namespace Interview.Data.Hiring.Members;

/// <summary>A team, as its members see it.</summary>
/// <param name="Role">The current user's role.</param>
/// <param name="Members">The members, in the order they joined.</param>
public sealed record Team(Guid Id, string Name, TeamRole Role, ImmutableArray<Member> Members)
{
    /// <summary>Whether a second person approves question sets before they are published.</summary>
    public bool ReviewsSets { get; init; }

    /// <summary>Whether a second person approves the team's questions before sets can use them.</summary>
    public bool ReviewsQuestions { get; init; }

    /// <summary>Whether the team can read and ask the reserved questions.</summary>
    public bool HasReservedQuestions { get; internal init; }

    /// <summary>Whether the member sees all assessments, and the team's questions.</summary>
    public bool SeesAll { get; init; } = true;
}

/// <summary>A team that a user belongs to, and their role in it.</summary>
public sealed record Membership(Guid Id, string Name, TeamRole Role);

/// <summary>A member of a team.</summary>
/// <param name="Id">The account's id.</param>
/// <param name="Email">The account's address.</param>
public sealed record Member(Guid Id, string? Email, TeamRole Role, DateTimeOffset JoinedAt)
{
    /// <summary>The assessments that a viewer is restricted to, or null for all.</summary>
    public IReadOnlyList<Guid>? Assessments { get; init; }
}
