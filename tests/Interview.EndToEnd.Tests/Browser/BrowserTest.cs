using Interview.EndToEnd.Tests.App;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Browser;

/// <summary>The base class for browser tests. A test also fails if any of its pages reports an error.</summary>
public abstract class BrowserTest(Chromium chromium, AppProcess app) : IAsyncLifetime
{
    private readonly List<Visitor> _visitors = [];
    private readonly string _earlierLog = app.Log;

    /// <summary>The default visitor.</summary>
    protected Visitor Visitor { get; private set; } = null!;

    /// <summary>The first page of <see cref="Visitor"/>.</summary>
    protected IPage Page => Visitor.Page;

    protected AppProcess App => app;

    /// <summary>
    /// Whether pages pass through the service worker. Installing it takes a fifth of a short test, so it's there for
    /// the tests that lose the server, and for those that go through all pages.
    /// </summary>
    protected virtual bool HasServiceWorker => false;

    /// <summary>Whether visitors use a narrow touch screen.</summary>
    protected virtual bool IsPhone => false;

    /// <inheritdoc/>
    public virtual async ValueTask InitializeAsync() => Visitor = await CreateVisitor();

    /// <inheritdoc/>
    public virtual async ValueTask DisposeAsync()
    {
        foreach (var visitor in _visitors)
        {
            await visitor.Context.CloseAsync();
        }

        WriteServerLog();
        GC.SuppressFinalize(this);
        var complaints = _visitors.SelectMany(visitor => visitor.Errors).ToArray();
        Assert.True(complaints.Length == 0, string.Join('\n', complaints));
    }

    /// <summary>Creates a visitor in a new browser context.</summary>
    /// <param name="host">The host name used to reach the app.</param>
    protected async Task<Visitor> CreateVisitor(string host = "127.0.0.1")
    {
        var address = new UriBuilder(app.Address) { Host = host }.Uri;
        var visitor = await Visitor.Arrive(chromium.Browser, address, HasServiceWorker, IsPhone);
        _visitors.Add(visitor);
        return visitor;
    }

    /// <summary>Adds what the app logged during the test to its output, which is shown if it fails.</summary>
    private void WriteServerLog()
    {
        var log = app.Log;
        var wasRestarted = !log.StartsWith(_earlierLog, StringComparison.Ordinal);
        TestContext.Current.TestOutputHelper?.WriteLine(wasRestarted ? log : log[_earlierLog.Length..]);
    }
}
