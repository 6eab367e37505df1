using System.Text.Json;
using Interview.Architecture.Tests;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Questions;

namespace Interview.Mocks.Tests;

/// <summary>A session in the room, with a manual clock and no web host.</summary>
internal sealed class PlayedMock
{
    private readonly Dictionary<MockDocument, DocumentText> _papers = [];

    public PlayedMock(string mock = "url-shortener", InterviewLevel level = InterviewLevel.Senior, int minutes = 45)
    {
        Session = new MockSession(
            Guid.Empty, mock, level, minutes, MockRole.Candidate, null, false, null, Start, null, []);
        Add(MockAgenda.StartEvents);
    }

    public static DateTimeOffset Start { get; } = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);

    public static QuestionBank Bank => ShippedContent.Bank;

    public QuestionBank Content { get; init; } = Bank;

    public MockSession Session { get; set; }

    public TimeSpan Now { get; set; }

    public MockState MockState => MockState.Of(Content, Session, _papers)!;

    public static string[] ReadLines(string file) =>
        File.ReadAllLines(Path.Combine(Repository.Root, "tests", "Interview.Mocks.Tests", "Transcripts", file));

    public void Say(string words) => Add([new MessageSent(MockRole.Candidate, words)]);

    /// <summary>Chooses the fix that starts with some words.</summary>
    public void Choose(string start)
    {
        var options = FixOptions.Find(MockState)!;
        var label = options.Labels.Single(option => option.StartsWith(start, StringComparison.Ordinal));
        Add(FixOptions.Choose(MockState, options.Place, label));
    }

    public void Skip(int stage) => Add(MockAgenda.BeginStage(stage));

    public void Write(MockDocument paper, string text) => _papers[paper] = new DocumentText(text, 1);

    /// <summary>Replaces the drawing by one such as <c>User → API: call, Cache</c>.</summary>
    public void Draw(string drawing)
    {
        var arrows = drawing.Split(", ").Select(arrow => arrow.Split([" → ", ": "], StringSplitOptions.None)).ToList();
        var boxes = arrows.SelectMany(arrow => arrow.Take(2)).Distinct(StringComparer.Ordinal);
        Write(MockDocument.Board, JsonSerializer.Serialize(new
        {
            boxes = boxes.Select((text, index) => new { id = text, x = index * 200, y = 0, w = 140, h = 60, text }),
            arrows = arrows.Where(arrow => arrow.Length > 1)
                .Select(arrow => new { from = arrow[0], to = arrow[1], text = arrow.ElementAtOrDefault(2) }),
        }));
    }

    public void Add(IEnumerable<MockEvent> events)
    {
        var first = Session.Events.Length + 1;
        var stored = events.Select(
            (next, index) => MockEventFormat.Write(next with { Number = first + index, At = Start + Now }));
        Session = Session with { Events = [.. Session.Events, .. stored.Select(MockEventFormat.Parse)] };
    }
}
