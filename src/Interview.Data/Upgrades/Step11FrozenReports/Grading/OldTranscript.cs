using System.Collections.Immutable;
using System.Globalization;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Reads the events of a session as a conversation, up to where its steps begin.</summary>
internal sealed class OldTranscript
{
    private readonly MockInterview _mock;
    private readonly MockScript _script;
    private readonly MockSession _session;
    private readonly List<OldLine> _lines = [];
    private OldLine? _open;
    private int? _dive;

    public OldTranscript(
        MockInterview mock, MockScript script, MockSession session, IEnumerable<StoredMockEvent> events)
    {
        _mock = mock;
        _script = script;
        _session = session;
        var clock = TimeSpan.Zero;
        DateTimeOffset? runningSince = null;
        var stage = 0;
        foreach (var mockEvent in events.TakeWhile(next => next.Kind != MockEventKind.Planned))
        {
            if (runningSince is not null)
            {
                clock += mockEvent.At - runningSince.Value;
            }

            var isRunning = mockEvent.Kind switch
            {
                MockEventKind.Started or MockEventKind.Resumed => true,
                MockEventKind.Paused or MockEventKind.Ended => false,
                _ => runningSince is not null,
            };
            runningSince = isRunning ? mockEvent.At : null;
            if (mockEvent.Kind == MockEventKind.Stage)
            {
                stage = Math.Min(int.Parse(mockEvent.Text, CultureInfo.InvariantCulture), mock.Stages.Length - 1);
            }

            if (DescribeEvent(mockEvent, stage) is { } description)
            {
                Add(new OldLine(mockEvent, clock, stage, description.Words, description.Cue));
            }
        }
    }

    public ImmutableArray<OldLine> Lines => [.. _lines];

    private string Greeting => _session.IsAlone ? $"Hi. We have {_session.Minutes} minutes." : "";

    private static (OldCue, string) DescribeRemark(string text)
    {
        var (cue, words) = OldCue.Parse(text);
        if (cue.Move == OldCueKind.DesignRun && words.Length > 0)
        {
            return (cue, $"I ran your design. {words.Split("\n\n", 2)[0]}");
        }

        return (cue, words);
    }

    private void Add(OldLine line)
    {
        _dive = line.Cue?.Move switch
        {
            OldCueKind.Dive or OldCueKind.Harder => line.Cue.Number,
            OldCueKind.Stage or OldCueKind.Ack or OldCueKind.GoOn or OldCueKind.Board or OldCueKind.Curveball
                or OldCueKind.Worry or OldCueKind.Change => null,
            _ => _dive,
        };

        // The interviewer's reply shows whether the candidate's last message was taken as a question or a remark.
        var previousIndex = _lines.FindLastIndex(earlier => earlier.Cue?.Move != OldCueKind.DesignRun);
        if (_lines.ElementAtOrDefault(previousIndex) is { IsCandidates: true } message)
        {
            _lines[previousIndex] = message with
            {
                IsQuestion = line.Cue?.Move is OldCueKind.Answer or OldCueKind.Offer or OldCueKind.Pass,
                IsRemark = line.Cue?.Move == OldCueKind.Remark,
            };
        }

        _lines.Add(line with { Dive = _dive, RepliesTo = _open });
        _open = line.Cue switch
        {
            null or { IsAside: true } => _open,
            { Asks: true } => _lines[^1],
            _ => null,
        };
    }

    /// <summary>Returns null for an event without text, and for a prompt that the mock no longer has.</summary>
    private (OldCue? Cue, string Words)? DescribeEvent(StoredMockEvent mockEvent, int stage) => mockEvent.Kind switch
    {
        MockEventKind.Started =>
            (new OldCue(OldCueKind.Open), $"{Greeting} {_mock.Opening.Plain}".Trim()),
        MockEventKind.Stage =>
            (new OldCue(OldCueKind.Stage, stage), MockStageText.FindTask(_mock.Stages[stage].Name) ?? ""),
        MockEventKind.Said when mockEvent.By == MockRole.Candidate => (null, mockEvent.Text),
        MockEventKind.Said => (new OldCue(OldCueKind.Talk), mockEvent.Text),
        MockEventKind.Remarked => DescribeRemark(mockEvent.Text),
        MockEventKind.Predicted => (null, mockEvent.Text.Split(' ', 2)[^1]),
        MockEventKind.Repaired => (null, ""),
        MockEventKind.Asked or MockEventKind.Answered => DescribePrompt(mockEvent),
        _ => null,
    };

    private (OldCue?, string)? DescribePrompt(StoredMockEvent mockEvent)
    {
        if (MockPlace.Read(mockEvent.Text) is not { } place)
        {
            return null;
        }

        var prompt = _mock.FindPrompt(place);
        if (prompt is null)
        {
            return null;
        }

        return mockEvent.Kind == MockEventKind.Asked ? DescribeQuestion(place, prompt) : DescribeAnswer(place, prompt);
    }

    private (OldCue, string) DescribeQuestion(MockPlace place, MockPrompt prompt)
    {
        if (!IsDrill(place))
        {
            return place.Stage == 0
                ? (new OldCue(OldCueKind.Talk), prompt.Question)
                : (new OldCue(OldCueKind.Dive, place.Number), _script.Dives[place.Number].Ask);
        }

        var earlierCount = _lines.Count(line => line.Cue?.Move == OldCueKind.Curveball);
        var words = MockStageText.FormatDrill(earlierCount, prompt.Question);
        return (new OldCue(OldCueKind.Curveball, place.Number), words);
    }

    private (OldCue, string) DescribeAnswer(MockPlace place, MockPrompt prompt)
    {
        var intents = _script.Intents.Where(intent => place.Stage == 0 && intent.Prompt == place.Number);
        var cue = IsDrill(place)
            ? new OldCue(OldCueKind.Run, place.Number)
            : new OldCue(OldCueKind.Answer, string.Join('+', intents.Select(intent => intent.Id)));
        return (cue, prompt.Answer?.Plain ?? "");
    }

    private bool IsDrill(MockPlace place) => place.Stage == _mock.Stages.Length - 1;
}
