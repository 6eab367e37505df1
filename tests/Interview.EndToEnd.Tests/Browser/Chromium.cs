using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Browser;

/// <summary>The browser shared by all tests. Each visitor has a separate context.</summary>
public sealed class Chromium : IAsyncLifetime
{
    private const float WaitMs = 30_000;

    private static readonly string[] Arguments =
    [
        "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
        "--disable-component-update", "--disable-sync",
    ];

    // Prefer the headless shell, which is about 10% faster.
    private static readonly string[] Programs = ["chromium-headless-shell", "chromium"];

    private IPlaywright? _playwright;
    private IBrowser? _browser;

    /// <summary>The browser. Skips the test if none is installed.</summary>
    public IBrowser Browser
    {
        get
        {
            Assert.SkipWhen(_browser is null, "Chromium is missing: install it so that it's on the PATH.");
            return _browser;
        }
    }

    /// <inheritdoc/>
    public async ValueTask InitializeAsync()
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        var files = Programs.SelectMany(_ => folders, (program, folder) => Path.Combine(folder, program));
        if (files.FirstOrDefault(File.Exists) is { } file)
        {
            Assertions.SetDefaultExpectTimeout(WaitMs);
            _playwright = await Playwright.CreateAsync();
            _browser = await _playwright.Chromium.LaunchAsync(new() { ExecutablePath = file, Args = Arguments });
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
        {
            await _browser.DisposeAsync();
        }

        _playwright?.Dispose();
    }
}
