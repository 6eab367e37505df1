namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Converts between a question's stored text and the editor's text, which omits the generated ID.</summary>
internal static class TeamQuestionText
{
    /// <summary>The maximum text length, in characters.</summary>
    public const int MaxLength = 20_000;

    /// <summary>The topic of a question whose author chose none.</summary>
    public const string DefaultTopic = "Your questions";

    private const string FrontMatterStart = "---\n";
    private const string IdKey = "id: ";

    /// <summary>An example of a single choice.</summary>
    public const string Example = """
        ---
        title: A refund arrives twice
        kind: single-choice
        topic: messaging/idempotency-key
        level: 3
        ---

        Your payment provider sends a webhook for every refund, and sometimes sends it twice. You add the amount to the
        customer's balance. How do you avoid adding it twice?

        - [x] Save the refund's ID and the new balance in one transaction, and skip IDs that you already have
        - [ ] Answer 200 before you update the balance
          > It prevents some retries, not all. And if you crash right after it, the refund is lost.
        - [ ] Skip a refund of the same amount within an hour
          > Two refunds of the same amount can both be real.

        ## Why

        Delivery is at least once, so the handler has to be idempotent. The ID tells a retry from a new refund.

        """;

    /// <summary>Inserts the ID into a question's front matter.</summary>
    public static string WithId(string id, string text)
    {
        var normalized = text.ReplaceLineEndings("\n").TrimStart();
        return normalized.StartsWith(FrontMatterStart, StringComparison.Ordinal)
            ? $"{FrontMatterStart}{IdKey}{id}\n{normalized[FrontMatterStart.Length..]}"
            : normalized;
    }

    /// <summary>The text without the line that <see cref="WithId"/> adds.</summary>
    public static string WithoutId(string source)
    {
        const string Start = FrontMatterStart + IdKey;
        if (!source.StartsWith(Start, StringComparison.Ordinal))
        {
            return source;
        }

        var idLineEnd = source.IndexOf('\n', Start.Length);
        return FrontMatterStart + source[(idLineEnd + 1)..];
    }
}
