using Interview.EndToEnd.Tests.App;

namespace Interview.EndToEnd.Tests.Browser;

/// <summary>A test that kills the app and starts it again. These tests take turns with one app of their own.</summary>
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
