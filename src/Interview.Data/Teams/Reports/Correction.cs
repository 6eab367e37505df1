using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Data.Teams.Reports;

/// <summary>A change to a question's scoring: corrected text, a different answer key, or exclusion.</summary>
public sealed record Correction
{
    internal Correction(int number, Question text, CorrectionEntry entry)
    {
        Number = number;
        Text = text;
        Entry = entry;
    }

    /// <summary>The one-based number of this correction for its question.</summary>
    public int Number { get; }

    /// <summary>The corrected question.</summary>
    public Question Text { get; }

    /// <summary>The reason for the correction; empty if it's from an earlier release that didn't ask.</summary>
    public string Reason => Entry.Reason;

    /// <summary>Whether the question is excluded from scoring.</summary>
    public bool IsLeftOut => Entry.IsLeftOut;

    /// <summary>False for a question that was removed from the test, because not everyone has answered it.</summary>
    public bool CanUndo => !Entry.IsRemoved;

    /// <summary>Whether answers are regraded against a different version of the question.</summary>
    public bool ChangesText => Entry is { IsLeftOut: false, Key: null };

    internal CorrectionEntry Entry { get; init; }

    /// <summary>
    /// Returns the indexes of the options that count as correct, or null if the answer key can't be changed.
    /// </summary>
    /// <param name="text">The version of the question used for grading.</param>
    /// <param name="corrections">Its corrections, the oldest first.</param>
    internal static IReadOnlyList<int>? FindAnswerKey(Question text, IEnumerable<Correction> corrections)
    {
        if (text is not SingleChoiceQuestion { Family: null } choice)
        {
            return null;
        }

        return corrections.LastOrDefault(correction => !correction.IsLeftOut)?.Entry.Key
            ?? [.. choice.Options.Index().Where(option => option.Item.IsRight).Select(option => option.Index)];
    }

    /// <summary>Creates a correction that hasn't been applied yet.</summary>
    internal static Correction CreatePending(int number, Question text, IReadOnlyDictionary<int, int> same) =>
        new(number, text, new CorrectionEntry(text.ContentHash, same, Reason: "", Guid.Empty));

    internal static Correction CreateExclusion(int number, Question text) =>
        new(number, text, CreateEmptyEntry(text) with { IsLeftOut = true });

    internal static Correction CreateKeyChange(int number, ChoiceQuestion text, IEnumerable<int> key) =>
        new(number, text, CreateEmptyEntry(text) with { Key = [.. key.Order()] });

    private static CorrectionEntry CreateEmptyEntry(Question text) =>
        new(text.ContentHash, ImmutableDictionary<int, int>.Empty, Reason: "", Guid.Empty);
}
