using Interview.Web.Tests.Site.Startup;

namespace Interview.EndToEnd.Tests.App;

/// <summary>The published app, whose static files are fully compressed.</summary>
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
