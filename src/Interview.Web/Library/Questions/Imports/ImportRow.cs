using Interview.Questions;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>A question that's about to be imported.</summary>
public sealed class ImportRow
{
    private readonly Question _asRead;

    internal ImportRow(Question question, string key)
    {
        _asRead = question;
        Key = key;
    }

    /// <summary>A hash of its content, which stays the same when the file is read again.</summary>
    internal string Key { get; }

    /// <summary>The question's ID in the imported file. It matches a team's ID only if the file is an export.</summary>
    internal string? IdInFile { get; init; }

    internal int Line { get; init; }

    /// <summary>What seems wrong with its prompt, if anything.</summary>
    internal string? Warning { get; init; }

    /// <summary>The question with its answer out of the prompt or, without a warning, its rubric split.</summary>
    internal Question? Corrected { get; init; }

    internal ImportChoice Choice { get; set; } = new();

    /// <summary>The team's question that's the same or similar, whether or not this row updates it.</summary>
    internal ImportMatch? Match { get; set; }

    /// <summary>The question before it's merged with its match.</summary>
    internal Question Original => IsCorrected ? Corrected! : _asRead;

    /// <summary>The team's question that importing this row updates, if any.</summary>
    internal Question? Existing => AcceptedMatch?.Existing;

    /// <summary>The question as it would be saved.</summary>
    internal Question Question => AcceptedMatch?.Updated ?? Original;

    internal bool IsCorrected => Choice.IsCorrected && Corrected is not null;

    internal bool IsRetired => Match is { IsRetired: true };

    internal bool IsHeldBack => Warning is not null && !Choice.IsOverruled && !IsCorrected && !IsRetired;

    internal bool CanBeSelected => !IsHeldBack && !IsRetired && !Choice.IsAdded;

    internal bool IsSelected => CanBeSelected && !Choice.IsSkipped;

    /// <summary>Whether the row adds a question, but could replace one instead.</summary>
    internal bool IsSuggestion => Match is not null && Existing is null;

    internal bool IsChanged => Existing is not null && Existing.ContentHash != Question.ContentHash;

    internal string Status => this switch
    {
        { IsRetired: true } => "Retired",
        { IsSuggestion: true } => "Similar",
        { IsChanged: true } => "Changed",
        { Existing: null } => "New",
        _ => "Unchanged",
    };

    private ImportMatch? AcceptedMatch => Match is not null && (Choice.Replaces ?? Match.IsSame) ? Match : null;
}
