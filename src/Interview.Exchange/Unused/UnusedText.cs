namespace Interview.Exchange.Unused;

/// <summary>Text of an imported file that isn't in any question.</summary>
/// <param name="QuestionsAbove">How many of the imported questions come before it, or share its row.</param>
public sealed record UnusedText(SourceText Source, UnusedReason Reason, int QuestionsAbove)
{
    /// <summary>The note that also reports it, if there is one.</summary>
    public Note? Note { get; init; }

    public string Location => Source.Location ?? $"Line {Source.Line}";
}
