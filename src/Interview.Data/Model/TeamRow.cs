using System.ComponentModel.DataAnnotations.Schema;

namespace Interview.Data.Model;

/// <summary>A hiring team.</summary>
[Table("organizations")]
internal sealed class TeamRow
{
    public required Guid Id { get; init; }

    public required string Name { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>Whether a second person approves question sets before they are published.</summary>
    public bool ReviewsSets { get; init; }

    /// <summary>Whether the team's questions can be used without a second person's approval.</summary>
    public bool SkipsQuestionApproval { get; init; }

    /// <summary>Whether the team gets reserved questions only if the operator allows it.</summary>
    public bool LacksReservedQuestions { get; init; }
}
