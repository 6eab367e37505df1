using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Interview.Data.Mocks;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Interviews.Room;

/// <summary>Notifies a mock interview's pages of changes.</summary>
internal static class RoomChangeStream
{
    /// <summary>Streams the latest change number, and each later one, as server-sent events.</summary>
    [DefersCookieCheck]
    public static async Task<IResult> Stream(
        Guid id, MockSessions sessions, IHostApplicationLifetime app, HttpContext context)
    {
        var cancel = context.RequestAborted;
        if (context.User.GetVisitorId() is not { } user
            || context.Features.Get<DeferredCookieCheck>() is not { } cookie
            || !await cookie.IsValid()
            || await sessions.Find(user, id, cancel) is null)
        {
            return TypedResults.NotFound();
        }

        return TypedResults.ServerSentEvents(Follow(sessions, user, id, cookie, app.ApplicationStopping, cancel));
    }

    private static async IAsyncEnumerable<SseItem<int>> Follow(
        MockSessions sessions,
        Guid user,
        Guid id,
        DeferredCookieCheck cookie,
        CancellationToken stopping,
        [EnumeratorCancellation] CancellationToken cancel)
    {
        // End the stream on shutdown, so that the page reconnects to another node.
        using var linkedSource = CancellationTokenSource.CreateLinkedTokenSource(stopping, cancel);
        await using var changes = sessions.WatchChanges(user, id, linkedSource.Token)
            .GetAsyncEnumerator(linkedSource.Token);

        // A stream can outlive the sign-in that opened it.
        while (await MoveNextUnlessStopping(changes, stopping) && await cookie.IsValid())
        {
            yield return new SseItem<int>(changes.Current);
        }
    }

    private static async Task<bool> MoveNextUnlessStopping(IAsyncEnumerator<int> changes, CancellationToken stopping)
    {
        try
        {
            return await changes.MoveNextAsync();
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            return false;
        }
    }
}
