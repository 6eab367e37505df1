namespace Interview.Data.Drafts;

/// <summary>The autosaved text of a form.</summary>
/// <param name="Number">The version number, incremented on each change to detect stale writes.</param>
public sealed record Draft(string Text, int Number)
{
    /// <summary>The empty draft.</summary>
    public static Draft None { get; } = new("", 0);
}
