using System.Collections.Immutable;
using Interview.Mocks.Sessions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Reads the events of a session as a conversation, up to where its steps begin.</summary>
internal sealed class Transcript
{
    private readonly MockInterview _mock;
    private readonly MockScript _script;
    private readonly List<TranscriptLine> _lines = [];

    public Transcript(MockInterview mock, MockScript script, MockSession session)
    {
        _mock = mock;
        _script = script;
        var clock = TimeSpan.Zero;
        DateTimeOffset? runningSince = null;
        var stage = 0;
        foreach (var mockEvent in session.Events.TakeWhile(next => next is not StepsPlanned))
        {
            if (runningSince is not null)
            {
                clock += mockEvent.At - runningSince.Value;
            }

            var isRunning = mockEvent switch
            {
                MockStarted or ClockResumed => true,
                ClockPaused or MockEnded => false,
                _ => runningSince is not null,
            };
            runningSince = isRunning ? mockEvent.At : null;
            if (mockEvent is StageStarted started)
            {
                stage = Math.Min(started.Stage, mock.Stages.Length - 1);
            }

            if (DescribeEvent(mockEvent, stage) is { } description)
            {
                Add(new TranscriptLine(mockEvent, clock, stage, description.Words, description.Cue));
            }
        }
    }

    public ImmutableArray<TranscriptLine> Lines => [.. _lines];

    /// <summary>The interviewer's pending question, if any.</summary>
    public TranscriptLine? Open { get; private set; }

    /// <summary>The zero-based index of the current deep dive, if any.</summary>
    public int? Dive { get; private set; }

    private void Add(TranscriptLine line)
    {
        Dive = line.Cue?.Move switch
        {
            CueKind.Dive or CueKind.Harder => line.Cue.Number,
            CueKind.Stage or CueKind.Curveball or CueKind.Worry or CueKind.Change => null,
            _ => Dive,
        };

        _lines.Add(line with { Dive = Dive, RepliesTo = Open });
        Open = line.Cue switch
        {
            null or { IsAside: true } => Open,
            { Asks: true } => _lines[^1],
            _ => null,
        };
    }

    /// <summary>Returns null for an event without text, and for a prompt that the mock no longer has.</summary>
    private (Cue? Cue, string Words)? DescribeEvent(MockEvent mockEvent, int stage) => mockEvent switch
    {
        MockStarted => (new Cue(CueKind.Open), _mock.Opening.Plain),
        StageStarted => (new Cue(CueKind.Stage, stage), MockStageText.FindTask(_mock.Stages[stage].Name) ?? ""),
        MessageSent { By: MockRole.Candidate } message => (null, message.Text),
        MessageSent message => (new Cue(CueKind.Talk), message.Text),
        RemarkMade remark => (remark.Cue, remark.Words),
        DrawingRan ran => (new Cue(CueKind.DesignRun), ran.Run is null ? "" : $"I ran your design. {ran.Run.Result}"),
        RunPredicted predicted => (null, predicted.Words),
        FixChosen => (null, ""),
        PromptAsked { Place: var place } when _mock.FindPrompt(place) is { } prompt => DescribeQuestion(place, prompt),
        PromptAnswered { Place: var place } when _mock.FindPrompt(place) is { } prompt => DescribeAnswer(place, prompt),
        _ => null,
    };

    private (Cue, string) DescribeQuestion(MockPlace place, MockPrompt prompt)
    {
        if (!IsDrill(place))
        {
            return place.Stage == 0
                ? (new Cue(CueKind.Talk), prompt.Question)
                : (new Cue(CueKind.Dive, place.Number), _script.Dives[place.Number].Ask);
        }

        var earlierCount = _lines.Count(line => line.Cue?.Move == CueKind.Curveball);
        return (new Cue(CueKind.Curveball, place.Number), MockStageText.FormatDrill(earlierCount, prompt.Question));
    }

    private (Cue, string) DescribeAnswer(MockPlace place, MockPrompt prompt)
    {
        var intents = _script.Intents.Where(intent => place.Stage == 0 && intent.Prompt == place.Number);
        var cue = IsDrill(place)
            ? new Cue(CueKind.Run, place.Number)
            : new Cue(CueKind.Answer, string.Join('+', intents.Select(intent => intent.Id)));
        return (cue, prompt.Answer?.Plain ?? "");
    }

    private bool IsDrill(MockPlace place) => place.Stage == _mock.Stages.Length - 1;
}
