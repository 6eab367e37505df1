using Interview.Data.Mocks;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Questions;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>Reads and changes the sessions in an app's database.</summary>
internal static class StoredMocks
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static Guid GetId(string room) => Guid.Parse(room.Split('/')[^1]);

    public static async Task<Guid> FindCandidate(this App app, string room) => Guid.Parse((string)(await app.Query(
        "SELECT candidate_id FROM mock_sessions WHERE upper(id) = upper($id)", ("$id", $"{GetId(room)}")))!);

    public static async Task<SoloMock> LoadSolo(this App app, string room)
    {
        var session = await app.Services.GetRequiredService<MockSessions>()
            .Find(await app.FindCandidate(room), GetId(room), Cancel);
        return SoloMock.Of(MockState.Of(app.Services.GetRequiredService<QuestionBank>(), session!))!;
    }

    /// <summary>Stores a session whose partner left before anything was said, and returns its URL.</summary>
    public static async Task<string> StartConversation(this App app, HttpClient browser, string mock = Rehearsal.Slug)
    {
        var room = await CreateRoom(app, browser, mock, InterviewLevel.Senior);
        await app.AddEvents(room, MockAgenda.StartEvents);
        return room;
    }

    public static async Task AddEvents(this App app, string room, IEnumerable<MockEvent> events)
    {
        var sessions = app.Services.GetRequiredService<MockSessions>();
        var outcome = await sessions.Add(await app.FindCandidate(room), GetId(room), _ => events, Cancel);
        outcome.Succeeded();
    }

    /// <summary>Only a session with a partner starts without events, so this takes its invitation away.</summary>
    private static async Task<string> CreateRoom(App app, HttpClient browser, string mock, InterviewLevel level)
    {
        using var started = await browser.Submit(
            $"/mock/{mock}", "form.mock-setup", ("partner", "candidate"), ("level", $"{level}"));
        var room = started.Target()!;
        await Update(app, room, "invite_key = NULL");
        return room;
    }

    private static Task<object?> Update(App app, string room, string assignment) => app.Query(
        $"UPDATE mock_sessions SET {assignment} WHERE upper(id) = upper($id)", ("$id", $"{GetId(room)}"));
}
