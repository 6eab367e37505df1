using Interview.Mocks.Conversation;

namespace Interview.Mocks.Verdicts;

/// <summary>The candidate's quote that supports a grade.</summary>
/// <param name="Line">The number of the line that has them; null where they were written or drawn.</param>
/// <param name="Quote">The words; empty for a fix that was chosen.</param>
/// <param name="IsHelped">Whether the interviewer had asked about that very thing.</param>
/// <param name="By">Who found them.</param>
public sealed record GradeEvidence(int? Line, string Quote, bool IsHelped, EvidenceSource By)
{
    internal static GradeEvidence? From(MatchedQuote? heard) =>
        heard is null ? null : new(heard.Line?.Number, heard.Quote, heard.IsHelped, EvidenceSource.Rules);
}

/// <summary>Who identified a quote as evidence. The member names are persisted.</summary>
public enum EvidenceSource
{
    /// <summary>The rules of the mock's script.</summary>
    Rules,

    /// <summary>A language model.</summary>
    Model,

    /// <summary>The candidate.</summary>
    Candidate,
}
