using Interview.Web.Tests.Site.Startup;

namespace Interview.EndToEnd.Tests.App;

/// <summary>The app as operators get it: published, so its files are compressed as far as they can be.</summary>
public sealed class PublishedAppProcess : AppProcess
{
    private readonly DirectoryInfo _published = Directory.CreateTempSubdirectory("interview-published-");
    private string _folder = "";

    /// <inheritdoc/>
    protected override string Program => Path.Combine(_folder, "Interview.Web");

    /// <inheritdoc/>
    public override async ValueTask InitializeAsync()
    {
        _folder = await PublishedApp.Folder(_published.FullName);
        await base.InitializeAsync();
    }

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _published.Delete(recursive: true);
    }
}
