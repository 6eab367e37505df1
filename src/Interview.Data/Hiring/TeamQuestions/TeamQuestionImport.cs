using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;

namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>
/// What an import saved. Only <see cref="TeamQuestionImports"/> creates one, so an undo can trust it.
/// </summary>
public sealed class TeamQuestionImport
{
    internal TeamQuestionImport(Guid teamId, IReadOnlyList<string> ids, ImmutableArray<ImportedTeamQuestion> changes)
    {
        TeamId = teamId;
        Ids = ids;
        Changes = changes;
    }

    /// <summary>The team's ID for each question, in order.</summary>
    public IReadOnlyList<string> Ids { get; }

    /// <summary>The number of questions that the team didn't have.</summary>
    public int AddedCount => Changes.Count(change => change.Previous is null);

    /// <summary>The number of existing questions that changed.</summary>
    public int UpdatedCount => Changes.Length - AddedCount;

    /// <summary>The ID of the set that came with the questions, if any.</summary>
    public Guid? SetId => Set?.Id;

    internal SavedSet? Set { get; init; }

    internal Guid TeamId { get; }

    internal ImmutableArray<ImportedTeamQuestion> Changes { get; }
}

/// <summary>Where a team's question came from.</summary>
/// <param name="AddedAt">When it was first saved. The questions of one import share this time.</param>
/// <param name="FileName">The name of the imported file, or null if it isn't known.</param>
public sealed record TeamQuestionOrigin(DateTimeOffset AddedAt, string? FileName);

/// <summary>A question that an import added or updated.</summary>
/// <param name="ContentHash">The hash of the imported version.</param>
/// <param name="Previous">The version that it replaced, or null if it's new.</param>
internal sealed record ImportedTeamQuestion(Guid Key, string ContentHash, OwnQuestionRow? Previous);
