using System.Diagnostics;
using System.Text.Json;

namespace Interview.EndToEnd.Tests.OtherBrowsers;

/// <summary>A browser as Debian ships it, with one window. Playwright drives only its own builds of these.</summary>
public abstract class DrivenBrowser : IAsyncLifetime
{
    /// <summary>The timeout for any operation, long enough for a busy machine.</summary>
    protected static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    private readonly Stack<Process> _processes = new();
    private DirectoryInfo? _home;

    /// <summary>The reason that the browser can't start, or null if it can.</summary>
    public abstract string? Missing { get; }

    /// <summary>The browser's data folder.</summary>
    protected string Home => (_home ??= Directory.CreateTempSubdirectory("interview-browser-")).FullName;

    /// <summary>Starts loading a page.</summary>
    public abstract Task Open(Uri address);

    /// <summary>The value of a JavaScript expression in the page, as text.</summary>
    public abstract Task<string> Evaluate(string expression);

    /// <summary>Deletes the open site's cookies, so that the next request comes from a new visitor.</summary>
    public abstract Task DeleteCookies();

    /// <summary>Waits until an expression is true, even across navigations.</summary>
    public async Task Until(string condition)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        var waited = Stopwatch.StartNew();
        while (await Outcome($"Boolean({condition})") is not "true" and var outcome)
        {
            if (waited.Elapsed > WaitTimeout)
            {
                var page = await Outcome("location.href + ': ' + document.body.innerText.slice(0, 1000)");
                Assert.Fail($"{condition} stays {outcome} at {page}");
            }

            await timer.WaitForNextTickAsync();
        }
    }

    /// <summary>Clicks with the mouse, so that whatever covers the element gets the click.</summary>
    /// <param name="selector">A CSS selector. The first usable match is clicked.</param>
    /// <param name="text">Text that the element must contain.</param>
    /// <param name="heldUntil">An expression that must be true before the button is released.</param>
    /// <param name="dragX">How many pixels to drag to the right while the button is down.</param>
    public async Task Click(string selector, string text = "", string? heldUntil = null, int dragX = 0)
    {
        // An animation advances only when a frame is drawn, so on a busy machine, a moving element can appear still.
        await Until($$"""
            (() => {
              const element = [...document.querySelectorAll({{JsonSerializer.Serialize(selector)}})].find(one =>
                one.textContent.includes({{JsonSerializer.Serialize(text)}})
                && one.checkVisibility() && !one.closest(":disabled, [inert]"));
              element?.scrollIntoView({ block: "center" });
              const box = element?.getClientRects()[0]; // The middle of a link that wraps may not be on it.
              const isAnimating = document.getAnimations().some(animation =>
                animation.playState === "running" && animation.effect.getComputedTiming().endTime < Infinity);
              const before = String(window.spot);
              window.spot = box && !isAnimating
                && [Math.round(box.x + box.width / 2), Math.round(box.y + box.height / 2)];
              return window.spot && before === String(window.spot)
                && document.readyState === "complete" && document.fonts.status === "loaded";
            })()
            """);
        var spot = JsonSerializer.Deserialize<int[]>(await Evaluate("JSON.stringify(window.spot)"))!;
        await Mouse(new { type = "pointerMove", x = spot[0], y = spot[1] }, new { type = "pointerDown", button = 0 });
        if (dragX != 0)
        {
            await Mouse(new { type = "pointerMove", x = spot[0] + dragX, y = spot[1] });
        }

        if (heldUntil is not null)
        {
            await Until(heldUntil);
        }

        await Mouse(new { type = "pointerUp", button = 0 });

        Task Mouse(params object[] steps) => Perform([new { type = "pointer", id = "mouse", actions = steps }]);
    }

    /// <summary>Presses a key for each letter.</summary>
    public Task Type(string letters)
    {
        var steps = letters.SelectMany(letter => new object[]
        {
            new { type = "keyDown", value = $"{letter}" },
            new { type = "keyUp", value = $"{letter}" },
        });
        return Perform([new { type = "key", id = "keyboard", actions = steps }]);
    }

    /// <inheritdoc/>
    public async ValueTask InitializeAsync()
    {
        if (Missing is null)
        {
            using var late = new CancellationTokenSource(2 * WaitTimeout);
            await Launch(late.Token);
        }
    }

    /// <inheritdoc/>
    public virtual async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync(CancellationToken.None);
            process.Dispose();
        }

        _home?.Delete(recursive: true);
        GC.SuppressFinalize(this);
    }

    /// <summary>The first of these programs that is on the PATH, or null.</summary>
    protected static string? Find(params string[] programs) => programs
        .SelectMany(
            _ => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator),
            (program, folder) => Path.Combine(folder, program))
        .FirstOrDefault(File.Exists);

    /// <summary>Starts the browser, and opens a session with it.</summary>
    protected abstract Task Launch(CancellationToken late);

    /// <summary>Performs WebDriver's input actions.</summary>
    protected abstract Task Perform(object[] actions);

    /// <summary>Starts a program that's stopped along with the browser.</summary>
    /// <returns>The first output line that matches the predicate.</returns>
    protected Task<string> Start(ProcessStartInfo program, Func<string, bool> isAwaited)
    {
        (program.RedirectStandardOutput, program.RedirectStandardError) = (true, true);
        program.Environment["HOME"] = Home;
        var process = Process.Start(program)!;
        _processes.Push(process);
        var said = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        process.OutputDataReceived += Hear;
        process.ErrorDataReceived += Hear;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return said.Task;

        void Hear(object sender, DataReceivedEventArgs line)
        {
            if (line.Data is { Length: > 0 } text && isAwaited(text))
            {
                said.TrySetResult(text);
            }
        }
    }

    /// <summary>Evaluates an expression, allowing for the browser rejecting scripts during navigation.</summary>
    private async Task<string> Outcome(string expression)
    {
        try
        {
            return await Evaluate(expression);
        }
        catch (InvalidOperationException refusal)
        {
            return refusal.Message;
        }
    }
}
