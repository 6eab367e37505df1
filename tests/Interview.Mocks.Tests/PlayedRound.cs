using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Interview.Architecture.Tests;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Questions;

namespace Interview.Mocks.Tests;

/// <summary>A round against the scripted interviewer, with a manual clock and no web host.</summary>
internal sealed class PlayedRound
{
    /// <summary>How often a page gives the interviewer a turn.</summary>
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(4);

    private readonly Dictionary<MockDocument, DocumentText> _papers = [];
    private TimeSpan _activeAt;

    public PlayedRound(string mock = "url-shortener", InterviewLevel level = InterviewLevel.Senior, int minutes = 45)
    {
        Session = new MockSession(
            Guid.Empty, mock, level, minutes, MockRole.Candidate, null, false, null, Start, null, []);
        Add(RoundAgenda.StartEvents);
    }

    public static DateTimeOffset Start { get; } = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);

    public static QuestionBank Bank => ShippedContent.Bank;

    public QuestionBank Content { get; init; } = Bank;

    public MockSession Session { get; set; }

    public IReadOnlyDictionary<MockDocument, DocumentText> Papers => _papers;

    public TimeSpan Now { get; private set; }

    /// <summary>The maximum idle time before the candidate starts typing the next message.</summary>
    public TimeSpan MaxIdle { get; init; } = TimeSpan.MaxValue;

    public Round Round => Round.Of(Content, Session, _papers)!;

    /// <summary>One line per turn: the time, the speaker, and the interviewer's moves and text.</summary>
    public List<string> Transcript { get; } = [];

    public static string[] ReadLines(string file) =>
        File.ReadAllLines(Path.Combine(Repository.Root, "tests", "Interview.Mocks.Tests", "Transcripts", file));

    /// <summary>Plays one of the recorded candidates: weak, strong, or stubborn.</summary>
    public static PlayedRound Replay(string candidate, InterviewLevel level) =>
        Of(ReadLines($"{candidate}.txt"), level);

    /// <summary>Plays the candidate's lines of a transcript, such as <c>1:36 C do we need login</c>.</summary>
    public static PlayedRound Of(IEnumerable<string> transcript, InterviewLevel level)
    {
        var round = new PlayedRound(level: level) { MaxIdle = TimeSpan.FromSeconds(30) };
        foreach (var line in transcript.Select(line => line.Split(' ', 3)).Where(line => line[1] == "C"))
        {
            round.AdvanceTo(TimeSpan.ParseExact(line[0], @"m\:ss", CultureInfo.InvariantCulture));
            var text = line[2];
            if (text == "(goes on)")
            {
                round.NextStage();
            }
            else if (text.StartsWith("(draws ", StringComparison.Ordinal))
            {
                round.Draw(text[7..^1]);
            }
            else if (text.StartsWith("(chooses ", StringComparison.Ordinal))
            {
                round.Choose(text[9..^1]);
            }
            else
            {
                round.Say(text);
            }
        }

        round.AdvanceTo(TimeSpan.FromMinutes(46));
        return round;
    }

    /// <summary>Sends a candidate message and returns the reply.</summary>
    public string Say(string words)
    {
        RecordMessage(words);
        return Add(Turn());
    }

    /// <summary>Records a candidate message without generating a reply.</summary>
    public void RecordMessage(string words)
    {
        Note(words);
        Add([new(MockRole.Candidate, MockEventKind.Said, words)]);
    }

    /// <summary>Sends a message as the room does, where it can also choose an option, and returns the reply.</summary>
    public string Type(string words) => Add(ScriptedInterviewer.RecordMessage(Round, words)) + Add(Turn());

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

    /// <summary>Returns the events for the interviewer's next turn.</summary>
    public NewMockEvent[] Turn() => ScriptedInterviewer.TakeTurn(
        Round, Start + Now, Now - _activeAt < MaxIdle ? Now - _activeAt : MaxIdle);

    /// <summary>Requests the next stage as the candidate.</summary>
    public string NextStage()
    {
        Note("(goes on)");
        return Add(RoundAgenda.RequestStage(Round, Session.Stage + 1));
    }

    /// <summary>Begins a stage, ignoring any pending question.</summary>
    public string Skip(int stage) => Add(RoundAgenda.BeginStage(Round, stage));

    public void Write(MockDocument paper, string text) =>
        (_papers[paper], _activeAt) = (new DocumentText(text, 1), Now);

    /// <summary>Replaces the drawing by one such as <c>User → API: call, Cache</c>.</summary>
    public string Draw(string drawing)
    {
        var arrows = drawing.Split(", ").Select(arrow => arrow.Split([" → ", ": "], StringSplitOptions.None)).ToList();
        var boxes = arrows.SelectMany(arrow => arrow.Take(2)).Distinct(StringComparer.Ordinal);
        Note($"(draws {drawing})");
        Write(MockDocument.Board, JsonSerializer.Serialize(new
        {
            boxes = boxes.Select((text, place) => new { id = text, x = place * 200, y = 0, w = 140, h = 60, text }),
            arrows = arrows.Where(arrow => arrow.Length > 1)
                .Select(arrow => new { from = arrow[0], to = arrow[1], text = arrow.ElementAtOrDefault(2) }),
        }));
        return "";
    }

    /// <summary>Confirms the run's setup as proposed, apart from answers such as <c>copies.MySQL=1</c>.</summary>
    public void ConfirmSetup(params string[] answers)
    {
        var board = JsonNode.Parse(_papers[MockDocument.Board].Text)!;
        var fields = answers.Select(answer => answer.Split('='))
            .ToDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);
        do
        {
            board["run"] = JsonSerializer.SerializeToNode(fields);
            Write(MockDocument.Board, board.ToJsonString());
            var design = Round.Design!;
            foreach (var proposal in design.Proposals.Where(proposal => proposal.Step == design.NextStep))
            {
                fields[proposal.Field] = proposal.Value;
                fields.TryAdd(proposal.Field.Replace("proposed-", "", StringComparison.Ordinal), proposal.Value);
            }
        }
        while (!Round.Design!.IsConfirmed);
    }

    /// <summary>Advances the clock and returns the interviewer's messages during that time.</summary>
    public List<string> AdvanceTo(TimeSpan time)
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

    /// <summary>Advances the clock until the interviewer has something to say.</summary>
    public void AdvanceUntilDue()
    {
        while (Turn().Length == 0 && Now < TimeSpan.FromHours(1))
        {
            Now += Tick;
        }
    }

    /// <summary>Records events and returns the interviewer's text from them.</summary>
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
