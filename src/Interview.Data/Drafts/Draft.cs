namespace Interview.Data.Drafts;

/// <summary>Text that is saved while it's typed.</summary>
/// <param name="Text">The text.</param>
/// <param name="Number">Grows with each change: a writer who names an older one has missed something.</param>
public sealed record Draft(string Text, int Number)
{
    /// <summary>Before anything is typed.</summary>
    public static Draft None { get; } = new("", 0);
}
