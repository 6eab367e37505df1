namespace Interview.EndToEnd.Tests.App;

/// <summary>The app as it runs in a clone: built, with its stylesheets and scripts still in the repository.</summary>
public sealed class BuiltAppProcess : AppProcess
{
    /// <inheritdoc/>
    protected override string Program => Repository.BuiltApp;

    /// <inheritdoc/>
    protected override byte[]? FirstDatabase => null;
}
