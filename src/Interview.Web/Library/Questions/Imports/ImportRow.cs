using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Exchange.Fixing;
using Interview.Exchange.Items;
using Interview.Questions;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>A question that's about to be imported.</summary>
public sealed class ImportRow
{
    internal ImportRow(Question question, string key)
    {
        Original = question;
        Key = key;
        CardKey = key;
    }

    /// <summary>A hash of its content, which stays the same when the file is read again.</summary>
    internal string Key { get; }

    /// <summary>The question's ID in the imported file. It matches a team's ID only if the file is an export.</summary>
    internal string? IdInFile { get; init; }

    internal int Line { get; init; }

    /// <summary>The key of its card, which a fix doesn't change, so that the card keeps the focus.</summary>
    internal string CardKey { get; init; }

    /// <summary>The paths of its files, if it's from a set's folder.</summary>
    internal List<string> PathsInSet { get; } = [];

    internal ImmutableArray<Doubt> Doubts { get; init; } = [];

    /// <summary>Null if it can't be corrected here, like a file in the bank's own format.</summary>
    internal FixableQuestion? Fixable { get; init; }

    /// <summary>The row whose fix gave this one, if any.</summary>
    internal ImportRow? Parent { get; init; }

    /// <summary>The row as it was read, before any fix.</summary>
    internal ImportRow Root => Parent?.Root ?? this;

    /// <summary>The team's sets, apart from the one that the import is for.</summary>
    internal IReadOnlyList<SetOverview> OtherSets { get; set; } = [];

    /// <summary>Whether the import is for one set, and not for the team's list of questions.</summary>
    internal bool IsForOneSet { get; set; }

    internal ImportChoice Choice { get; set; } = new();

    /// <summary>The team's question that's the same or similar, whether or not this row updates it.</summary>
    internal ImportMatch? Match { get; set; }

    /// <summary>The question before it's merged with its match.</summary>
    internal Question Original { get; }

    /// <summary>The team's question that importing this row updates, if any.</summary>
    internal Question? Existing => AcceptedMatch?.Existing;

    /// <summary>The question as it would be saved.</summary>
    internal Question Question => AcceptedMatch?.Updated ?? Original;

    /// <summary>
    /// Whether no option is correct yet. Then <see cref="Question"/> has a stand-in, which is never saved.
    /// </summary>
    internal bool LacksKey => Fixable is { LacksKey: true };

    internal bool IsRetired => Match is { IsRetired: true };

    /// <summary>
    /// Whether it has doubts that still matter. A question that the team already has in this form has none.
    /// </summary>
    internal bool IsInDoubt =>
        LacksKey || (!Doubts.IsEmpty && !Choice.IsOverruled && (Existing is null || IsChanged));

    /// <summary>Whether it would change a question that other sets ask, and no one has said that it should.</summary>
    internal bool NeedsScope =>
        IsForOneSet && Choice.Replaces is null && IsChanged && OtherSets.Any(set => set.Draft.MayAsk(Existing!));

    internal bool IsHeldBack => (IsInDoubt || NeedsScope) && !IsRetired && !Choice.IsAdded;

    /// <summary>Whether it's added as a copy of the same question, which stays as it is.</summary>
    internal bool IsCopy => IsSuggestion && Match!.IsSame;

    internal bool CanBeSelected => !IsHeldBack && !IsRetired && !Choice.IsAdded;

    internal bool IsSelected => CanBeSelected && !Choice.IsSkipped;

    /// <summary>Whether the row adds a question, but could replace one instead.</summary>
    internal bool IsSuggestion => Match is not null && Existing is null;

    internal bool IsChanged => Existing is not null && Existing.ContentHash != Question.ContentHash;

    internal string Status => this switch
    {
        { IsRetired: true } => "Retired",
        { IsCopy: true } => "Copy",
        { IsSuggestion: true } => "Similar",
        { IsChanged: true } => "Changed",
        { Existing: null } => "New",
        _ => "Unchanged",
    };

    /// <summary>Lists the titles of the other sets that would ask something else afterward.</summary>
    internal List<string> ListChangedSets()
    {
        if (Existing is not null && !IsChanged)
        {
            return [];
        }

        return [.. OtherSets
            .Where(set => set.Draft.MayAsk(Question) || (Existing is not null && set.Draft.MayAsk(Existing)))
            .Select(set => $"“{set.Title}”")];
    }

    private ImportMatch? AcceptedMatch => Match is not null && (Choice.Replaces ?? Match.IsSame) ? Match : null;
}
