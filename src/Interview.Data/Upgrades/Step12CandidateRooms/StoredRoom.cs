using Interview.Data.Model;
using Interview.Questions;
using Interview.Questions.Mocks;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades.CandidateRooms;

/// <summary>The rows of a candidate's mock room.</summary>
/// <param name="Snapshot">The mock's text when the clock started, or null.</param>
/// <param name="Documents">Each document's text, and what was saved after the end, by the document's name.</param>
internal sealed record StoredRoom(
    CandidateInterviewRow Link,
    MockSessionRow Session,
    string? Snapshot,
    List<RoomEvent> Events,
    Dictionary<string, (string Text, string? LateText)> Documents)
{
    public Guid InterviewerId => Session.InterviewerId ?? Link.InterviewerId;

    public static async Task<StoredRoom> Load(InterviewDb db, CandidateInterviewRow link, CancellationToken cancel)
    {
        var session = await db.MockSessions.SingleAsync(row => row.Id == link.SessionId, cancel);
        var snapshot = await db.Contents.Where(row => row.Hash == session.ContentHash)
            .Select(row => row.Source)
            .SingleOrDefaultAsync(cancel);
        var events = await db.MockEvents.Where(row => row.SessionId == session.Id)
            .OrderBy(row => row.Number)
            .Select(row => new RoomEvent(row.At, row.By.ToString(), row.Kind.ToString(), row.Text))
            .ToListAsync(cancel);
        var documents = await db.MockPapers.Where(row => row.SessionId == session.Id)
            .Select(row => new { Name = row.Paper.ToString(), row.Text, row.LateText })
            .ToDictionaryAsync(row => row.Name, row => (row.Text, row.LateText), StringComparer.Ordinal, cancel);
        return new StoredRoom(link, session, snapshot, AddClock(events), documents);
    }

    /// <summary>Returns null for a coding exercise, or if the mock's text is unknown.</summary>
    public MockInterview? FindMock(QuestionBank bank) =>
        Snapshot is null || MockSource.IsSerialized(Snapshot) ? bank.Scripts.FindMock(Session.Mock, Snapshot) : null;

    public RoomEvent? Find(string kind) => Events.Find(entry => entry.Kind == kind);

    public IEnumerable<RoomEvent> List(string kind) => Events.Where(entry => entry.Kind == kind);

    public string GetText(string document) => Documents.GetValueOrDefault(document).Text ?? "";

    public string GetLateText(string document)
    {
        var (text, lateText) = Documents.GetValueOrDefault(document);
        return lateText is null || lateText == text ? "" : lateText;
    }

    private static List<RoomEvent> AddClock(List<RoomEvent> events)
    {
        var timed = new List<RoomEvent>();
        var elapsed = TimeSpan.Zero;
        var stage = 0;
        var isRunning = false;
        foreach (var entry in events)
        {
            if (isRunning)
            {
                elapsed += entry.At - timed[^1].At;
            }

            isRunning = entry.Kind switch
            {
                "Started" or "Resumed" => true,
                "Paused" or "Ended" => false,
                _ => isRunning,
            };
            if (entry.Kind == "Stage")
            {
                stage = RoomEvent.ParseNumber(entry.Text);
            }

            timed.Add(entry with { Elapsed = elapsed, Stage = stage });
        }

        return timed;
    }
}
