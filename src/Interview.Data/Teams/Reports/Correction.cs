using Interview.Questions;

namespace Interview.Data.Teams.Reports;

/// <summary>A corrected text of a question, by which its answers are marked again.</summary>
public sealed record Correction
{
    internal Correction(int number, Question text, CorrectionEntry entry)
    {
        (Number, Text, Entry) = (number, text, entry);
    }

    /// <summary>Which correction of the question it is, from 1.</summary>
    public int Number { get; }

    /// <summary>The corrected question.</summary>
    public Question Text { get; }

    /// <summary>Why it was made; empty where an earlier version didn't ask.</summary>
    public string Reason => Entry.Reason;

    internal CorrectionEntry Entry { get; init; }

    /// <summary>A correction that isn't made yet.</summary>
    internal static Correction Planned(int number, Question text, IReadOnlyDictionary<int, int> same) =>
        new(number, text, new CorrectionEntry(text.ContentHash, same, Reason: "", Guid.Empty));
}
