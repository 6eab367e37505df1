using System.Globalization;
using System.Text.Json;
using Interview.Architecture.Tests;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Questions;

namespace Interview.Mocks.Tests;

/// <summary>A round with the interviewer's rules, without an app, on a clock that the test moves.</summary>
internal sealed class PlayedRound
{
    /// <summary>How often a page gives the interviewer a turn.</summary>
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(4);

    private readonly Dictionary<MockPaper, PaperText> _papers = [];
    private TimeSpan _activeAt;

    public PlayedRound(string mock = "url-shortener", InterviewLevel level = InterviewLevel.Senior, int minutes = 45)
    {
        Session = new MockSession(
            Guid.Empty, mock, level, minutes, MockRole.Candidate, null, false, null, Start, null, []);
        Add(RoundAgenda.StartEvents);
    }

    public static DateTimeOffset Start { get; } = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);

    public static QuestionBank Bank => ShippedContent.Bank;

    public MockSession Session { get; private set; }

    public IReadOnlyDictionary<MockPaper, PaperText> Papers => _papers;

    public TimeSpan Now { get; private set; }

    /// <summary>The longest that the candidate sits still, before typing what they say next.</summary>
    public TimeSpan LongestIdle { get; init; } = TimeSpan.MaxValue;

    public Round Round => Round.Of(Bank, Session, _papers)!;

    /// <summary>The conversation, a turn a line: when, who, and for the interviewer its moves and words.</summary>
    public List<string> Transcript { get; } = [];

    public static string[] ReadLines(string file) =>
        File.ReadAllLines(Path.Combine(Repository.Root, "tests", "Interview.Mocks.Tests", "Transcripts", file));

    /// <summary>Plays one of the recorded candidates: weak, strong, or stubborn.</summary>
    public static PlayedRound Replay(string candidate, InterviewLevel level) =>
        Of(ReadLines($"{candidate}.txt"), level);

    /// <summary>Plays the candidate's lines of a transcript, such as <c>1:36 C do we need login</c>.</summary>
    public static PlayedRound Of(IEnumerable<string> transcript, InterviewLevel level)
    {
        var round = new PlayedRound(level: level) { LongestIdle = TimeSpan.FromSeconds(30) };
        foreach (var line in transcript.Select(line => line.Split(' ', 3)).Where(line => line[1] == "C"))
        {
            round.Until(TimeSpan.ParseExact(line[0], @"m\:ss", CultureInfo.InvariantCulture));
            _ = line[2] == "(goes on)" ? round.GoOn()
                : line[2].StartsWith("(draws ", StringComparison.Ordinal) ? round.Draw(line[2][7..^1])
                : line[2].StartsWith("(chooses ", StringComparison.Ordinal) ? round.Choose(line[2][9..^1])
                : round.Say(line[2]);
        }

        round.Until(TimeSpan.FromMinutes(46));
        return round;
    }

    /// <summary>The candidate says something; this gives the reply.</summary>
    public string Say(string words)
    {
        Hear(words);
        return Add(Turn());
    }

    /// <summary>The same without a reply yet.</summary>
    public void Hear(string words)
    {
        Note(words);
        Add([new(MockRole.Candidate, MockEventKind.Said, words)]);
    }

    /// <summary>Chooses the prediction or fix that starts with some words, and returns the reply.</summary>
    public string Choose(string start)
    {
        Note($"(chooses {start})");
        var choice = CurveballChoice.Find(Round)!;
        var label = choice.Options.Order(StringComparer.Ordinal)
            .First(option => option.StartsWith(start, StringComparison.Ordinal));
        return Add(CurveballChoice.Choose(Round, new MockPlace(Round.LastStage, choice.Curveball), label))
            + Add(Turn());
    }

    /// <summary>What the rules would say now.</summary>
    public NewMockEvent[] Turn() => ScriptedInterviewer.TakeTurn(
        Round, Start + Now, Now - _activeAt < LongestIdle ? Now - _activeAt : LongestIdle);

    /// <summary>The candidate presses the button to the next stage.</summary>
    public string GoOn()
    {
        Note("(goes on)");
        return Add(RoundAgenda.RequestStage(Round, Session.Stage + 1));
    }

    /// <summary>Begins a stage, whatever is open.</summary>
    public string Skip(int stage) => Add(RoundAgenda.BeginStage(Round, stage));

    public void Write(MockPaper paper, string text) => (_papers[paper], _activeAt) = (new PaperText(text, 1), Now);

    /// <summary>Replaces the drawing by one such as <c>User → API: call, Cache</c>.</summary>
    public string Draw(string drawing)
    {
        var arrows = drawing.Split(", ").Select(arrow => arrow.Split([" → ", ": "], StringSplitOptions.None)).ToList();
        var boxes = arrows.SelectMany(arrow => arrow.Take(2)).Distinct(StringComparer.Ordinal);
        Note($"(draws {drawing})");
        Write(MockPaper.Board, JsonSerializer.Serialize(new
        {
            boxes = boxes.Select((text, place) => new { id = text, x = place * 200, y = 0, w = 140, h = 60, text }),
            arrows = arrows.Where(arrow => arrow.Length > 1)
                .Select(arrow => new { from = arrow[0], to = arrow[1], text = arrow.ElementAtOrDefault(2) }),
        }));
        return "";
    }

    /// <summary>Lets time pass; this gives what the interviewer says meanwhile.</summary>
    public List<string> Until(TimeSpan time)
    {
        var said = new List<string>();
        for (var next = Tick * (Math.Floor(Now / Tick) + 1); next < time; next += Tick)
        {
            Now = next;
            said.Add(Add(Turn()));
        }

        Now = time;
        return said.FindAll(words => words.Length > 0);
    }

    /// <summary>Lets time pass up to the first turn in which the rules would speak.</summary>
    public void UntilDue()
    {
        while (Turn().Length == 0 && Now < TimeSpan.FromHours(1))
        {
            Now += Tick;
        }
    }

    /// <summary>Notes events; this gives the interviewer's words in them.</summary>
    public string Add(NewMockEvent[] events)
    {
        var before = Session.Events.Length;
        var added =
            events.Select((one, place) => new MockEvent(before + place + 1, Start + Now, one.By, one.Kind, one.Text));
        Session = Session with { Events = [.. Session.Events, .. added] };
        var lines = events.Length == 0 ? [] : Round.Lines
            .Where(line => line.Number > before && line is { IsCandidates: false, Words.Length: > 0 })
            .ToList();
        var words = string.Join(' ', lines.Select(line => line.Words));
        if (lines.Count > 0)
        {
            var moves = string.Join(", ", lines.Select(line => $"{line.Cue!.Move}").Distinct(StringComparer.Ordinal));
            Transcript.Add($@"{Now:m\:ss} I [{moves}] {words}");
        }

        return words;
    }

    private void Note(string words)
    {
        _activeAt = Now;
        Transcript.Add($@"{Now:m\:ss} C {words}");
    }
}
