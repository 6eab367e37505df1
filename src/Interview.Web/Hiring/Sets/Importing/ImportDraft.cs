using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Library.Questions.Imports;

namespace Interview.Web.Hiring.Sets.Importing;

/// <summary>Pasted or uploaded questions that aren't saved yet. It outlives the Add dialog.</summary>
public sealed class ImportDraft
{
    /// <summary>The questions that would be added, without those that are held back or unchecked.</summary>
    public IReadOnlyList<Question> Questions => Session.Preview?.Questions ?? [];

    /// <summary>Whether it's a set's zip file, which brings its own rows.</summary>
    public bool IsSet => Session.Preview?.SetText is not null;

    internal ImportSession Session { get; } = new();
}

/// <summary>What an import saved.</summary>
/// <param name="Questions">The questions, with the team's IDs.</param>
/// <param name="Note">What else the member should know, in whole sentences.</param>
/// <param name="Undo">Undoes the import, and returns a message for the member.</param>
public sealed record AddedImport(ImmutableArray<Question> Questions, string? Note, Func<Task<string>> Undo)
{
    /// <summary>Whether it saved a whole set. Then it has no questions to add to another.</summary>
    public bool IsSet { get; init; }

    /// <summary>The address of the set that it added, if any.</summary>
    public string? AddedSetUrl { get; init; }

    /// <summary>The copies that were made for the open set alone, by the IDs of their originals.</summary>
    public ImmutableDictionary<string, string> Copies { get; init; } = [];
}
