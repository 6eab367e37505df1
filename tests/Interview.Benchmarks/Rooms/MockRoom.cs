using System.Net.ServerSentEvents;
using System.Text.RegularExpressions;
using Interview.Benchmarks.Circuits;
using Interview.Benchmarks.Features;

namespace Interview.Benchmarks.Rooms;

/// <summary>Two people in a mock interview, each with a page; the interviewer's follows the candidate's.</summary>
/// <remarks>
/// The pages have no circuit. A stream sends each change's number, and the page then loads the update. Browsers wait
/// 100 ms to batch changes, but this client doesn't.
/// </remarks>
internal sealed partial class MockRoom : IAsyncDisposable
{
    private const string Mock = "rate-limiter";

    private readonly Visitor _interviewer;
    private readonly Visitor _candidate;
    private readonly CancellationTokenSource _end = new();
    private LivePage _page = null!;
    private Task _following = Task.CompletedTask;
    private TaskCompletionSource _received = new();
    private string _words = "";
    private int _messageCount;

    private MockRoom(Uri site)
    {
        (_interviewer, _candidate) = (new Visitor(site), new Visitor(site));
    }

    private string Address => _page.Address.AbsolutePath;

    /// <summary>Joins two users in a room and starts the timer.</summary>
    public static async Task<MockRoom> Open(Uri site, CancellationToken cancel)
    {
        var room = new MockRoom(site);
        try
        {
            await room.Meet(cancel);
            return room;
        }
        catch
        {
            await room.DisposeAsync();
            throw;
        }
    }

    /// <summary>Has the candidate say something, and waits until both pages show it.</summary>
    public async Task Say(CancellationToken cancel)
    {
        // Set the expected text first. It hasn't been sent yet, so a page in flight can't contain it.
        _words = $"This is line {++_messageCount}.";
        _received = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var heard = _received.Task;
        await _candidate.Submit(_page, $"{Address}/act", new() { ["act"] = "say", ["text"] = _words }, cancel);
        await await Task.WhenAny(heard, _following).WaitAsync(cancel);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _interviewer.Dispose();
        _candidate.Dispose();
        _end.Dispose();
    }

    private async Task Meet(CancellationToken cancel)
    {
        var door = await _interviewer.Load($"/mock/{Mock}", cancel);
        var lobby = await _interviewer.SubmitForm(door, "mock-setup", [("partner", "interviewer")], cancel);
        var invitation = Invitation.Match(lobby.Html).Value;
        var entrance = await _candidate.Load(invitation, cancel);
        _page = await _candidate.SubmitForm(entrance, "\"join\"", [], cancel);
        await _interviewer.Submit(lobby, $"{Address}/act", new() { ["act"] = "start" }, cancel);
        _following = Follow();
        await Say(cancel);
    }

    private async Task Follow()
    {
        await using var changes = await _interviewer.Client.GetStreamAsync($"{Address}/changes", _end.Token);
        var last = "";
        await foreach (var change in SseParser.Create(changes).EnumerateAsync(_end.Token))
        {
            var page = await _interviewer.Load($"{Address}?after={last}", _end.Token);
            last = change.Data;
            if (page.Html.Contains(_words, StringComparison.Ordinal))
            {
                _received.TrySetResult();
            }
        }

        throw new NotMeasuredException("The server ended the stream of changes.");
    }

    [GeneratedRegex("/mock/room/[^\"/]+", RegexOptions.None, 1000)]
    private static partial Regex Invitation { get; }
}
