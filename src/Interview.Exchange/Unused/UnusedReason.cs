namespace Interview.Exchange.Unused;

/// <summary>Why some text isn't in a question.</summary>
/// <param name="Title">The heading for all text with this reason.</param>
/// <param name="Description">A sentence about one piece of text.</param>
/// <param name="IsExpected">Whether most files have such text, so that it's listed without a warning.</param>
public sealed record UnusedReason(string Title, string Description, bool IsExpected = false)
{
    internal const string SkippedTitle = "Skipped questions";

    internal static UnusedReason BetweenQuestions { get; } =
        new("Text outside the questions", "It isn't part of a question.");

    internal static UnusedReason NotInQuestion { get; } =
        new("Left out of a question", "Its question doesn't have it, or has only part of it.");

    public static UnusedReason Struck { get; } = new("Struck-out text", "It's struck out.");

    public static UnusedReason HiddenRow { get; } = new("Hidden rows", "Its row is hidden.");

    public static UnusedReason HiddenColumn { get; } = new("Hidden columns", "Its column is hidden.");

    internal static UnusedReason Covered { get; } = new("Covered by merged cells", "A merged cell covers it.");

    internal static UnusedReason NoResult { get; } =
        new("Formulas without a result", "The file has this formula, but not its result.");

    internal static UnusedReason Link { get; } = new("Links in cells", "It's the address that a cell links to.");

    internal static UnusedReason OtherSheet { get; } = new("Other sheets", "It's on another sheet.");

    internal static UnusedReason Heading { get; } =
        new("Headings", "It's a title or a heading, not a topic.", IsExpected: true);

    internal static UnusedReason AboveHeader { get; } =
        new("Above the header", "It's above the header row.", IsExpected: true);

    internal static UnusedReason Total { get; } = new("Totals", "It's a row of totals.", IsExpected: true);

    internal static UnusedReason PageLink { get; } =
        new("Links within the page", "It's a link within the page.", IsExpected: true);

    internal static UnusedReason Category { get; } = new("Categories", "It's a Moodle category.", IsExpected: true);

    internal static UnusedReason Comment { get; } = new("Comments", "It's a comment.", IsExpected: true);

    public static UnusedReason ForSkipped(string why) => new(SkippedTitle, why);

    /// <summary>The reason for the cells of a column that has no role.</summary>
    /// <param name="column">The column's name in quotes, or "column" and its number.</param>
    internal static UnusedReason ForColumn(string column) =>
        new($"Cells in {column}", $"It's in {column}, which isn't imported.", IsExpected: true);
}
