using Interview.EndToEnd.Tests.App;

namespace Interview.EndToEnd.Tests.Browser;

/// <summary>The base class for tests that kill and restart the app. They run serially on a dedicated app.</summary>
[Collection(nameof(Killed))]
public abstract class CrashTest(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    protected override bool HasServiceWorker => true;

    /// <inheritdoc/>
    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        await App.Start(); // in case the test before failed while it was down
    }
}

[CollectionDefinition(nameof(Killed))]
public sealed class Killed : ICollectionFixture<AppProcess>;
