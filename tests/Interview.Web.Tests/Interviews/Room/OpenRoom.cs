using System.Net;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>A subscription to a room's change stream.</summary>
internal sealed class OpenRoom(HttpResponseMessage answer, StreamReader lines) : IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(2);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Subscribes to a room and reads the initial event.</summary>
    public static async Task<OpenRoom> Follow(HttpClient browser, string room)
    {
        var answer = await browser.GetAsync(
            new Uri($"{room}/changes", UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, Cancel);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        var open = new OpenRoom(answer, new StreamReader(await answer.Content.ReadAsStreamAsync(Cancel)));
        Assert.True(await open.WaitForChange());
        return open;
    }

    /// <summary>Waits for the next event. Returns true for a change, or false if the stream ends.</summary>
    public async Task<bool> WaitForChange()
    {
        while (await lines.ReadLineAsync(Cancel).AsTask().WaitAsync(WaitTimeout, Cancel) is { } line)
        {
            if (line.StartsWith("data:", StringComparison.Ordinal))
            {
                return true;
            }
        }

        return false;
    }

    public void Dispose()
    {
        lines.Dispose();
        answer.Dispose();
    }
}
