namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>The candidate's quote that supports a grade.</summary>
/// <param name="Line">The transcript line number, or null if the quote was written or drawn.</param>
/// <param name="Quote">The quoted text, or empty for a fix that was selected from a list.</param>
/// <param name="IsHelped">Whether the interviewer prompted the candidate on this point.</param>
/// <param name="By">The source that identified the quote.</param>
internal sealed record GradeEvidence(int? Line, string Quote, bool IsHelped, EvidenceSource By)
{
    private const int MinWords = 5;

    /// <summary>Whether a text has enough words to count as an answer, or as a model's quote.</summary>
    public static bool IsLongEnough(string text) =>
        text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Length >= MinWords;

    public static string FormatFlagId(int number) => FormattableString.Invariant($"flag-{number}");

    public static GradeEvidence? From(MatchedQuote? heard) =>
        heard is null ? null : new(heard.Line?.Number, heard.Quote, heard.IsHelped, EvidenceSource.Rules);
}

/// <summary>Who identified a quote as evidence. The member names are persisted.</summary>
internal enum EvidenceSource
{
    /// <summary>The rules of the mock's script.</summary>
    Rules,

    /// <summary>A language model.</summary>
    Model,

    /// <summary>The candidate.</summary>
    Candidate,
}
