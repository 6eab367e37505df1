using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Data.Hiring.Reports;

/// <summary>A change to a question's scoring: corrected text, a different answer key, or exclusion.</summary>
public sealed record Correction
{
    internal Correction(Question text, CorrectionEntry entry)
    {
        Text = text;
        Entry = entry;
    }

    /// <summary>The one-based number of a stored correction among those of its question.</summary>
    public int Number { get; internal init; }

    /// <summary>The corrected question.</summary>
    public Question Text { get; }

    /// <summary>The reason for the correction, which can be empty.</summary>
    public string Reason => Entry.Reason;

    /// <summary>Whether the question is excluded from scoring.</summary>
    public bool IsLeftOut => Entry.IsLeftOut;

    /// <summary>False for a question that was removed from the test, because not everyone has answered it.</summary>
    public bool CanUndo => !Entry.IsRemoved;

    /// <summary>Whether answers are regraded against a different version of the question.</summary>
    public bool ChangesText => Entry is { IsLeftOut: false, Key: null };

    internal CorrectionEntry Entry { get; init; }

    /// <summary>The text with the key that this correction scores by.</summary>
    internal Question Key
    {
        get
        {
            if (Entry.Key is not { } key || Text is not ChoiceQuestion choice)
            {
                return Text;
            }

            var options = choice.Options.Select((option, index) => option with { IsRight = key.Contains(index) });
            return choice with { Options = [.. options] };
        }
    }

    /// <summary>Creates a correction that reaches only the answers to this text's wording.</summary>
    /// <param name="key">The indexes of the correct options, or null for the text's own key.</param>
    internal static Correction Create(Question text, IEnumerable<int>? key) =>
        new(text, CreateEmptyEntry(text) with { Key = key?.Order().ToList() });

    internal static Correction CreateExclusion(Question text) =>
        new(text, CreateEmptyEntry(text) with { IsLeftOut = true });

    private static CorrectionEntry CreateEmptyEntry(Question text) => new(text.ContentHash, Reason: "", Guid.Empty);
}
