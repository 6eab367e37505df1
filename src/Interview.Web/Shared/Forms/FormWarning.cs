namespace Interview.Web.Shared.Forms;

/// <summary>Marks a post whose form didn't run. Its page is shown as it is now, below this text.</summary>
internal sealed record FormWarning(string Text);
