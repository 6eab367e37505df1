namespace Interview.EndToEnd.Tests.App;

/// <summary>The app as someone runs it on their own computer.</summary>
public sealed class PersonalAppProcess : AppProcess
{
    /// <inheritdoc/>
    protected override bool IsPersonal => true;
}
