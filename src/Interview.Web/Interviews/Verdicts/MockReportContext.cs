namespace Interview.Web.Interviews.Verdicts;

/// <summary>Where a report is shown, and to whom.</summary>
/// <param name="Session">The interview's id.</param>
/// <param name="Address">The page's address.</param>
/// <param name="IsOwn">Whether the reader is the candidate.</param>
public sealed record MockReportContext(Guid Session, string Address, bool IsOwn)
{
    /// <summary>Whether the candidate's own assistant conducted the round, so that no quote is verified.</summary>
    public bool IsAssistantLed { get; init; }

    /// <summary>The URL of a transcript line.</summary>
    public string GetLineUrl(int number) => FormattableString.Invariant($"{Address}#line-{number}");

    /// <summary>Capitalizes a clause and appends a period.</summary>
    public static string ToSentence(string clause) => $"{char.ToUpperInvariant(clause[0])}{clause[1..]}.";
}
