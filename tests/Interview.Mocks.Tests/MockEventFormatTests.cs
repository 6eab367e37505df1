using Interview.Mocks.Conversation;
using Interview.Mocks.Designs;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Tests;

/// <summary>The texts are in the format that release 1.4.0 stored, so they never change.</summary>
public sealed class MockEventFormatTests
{
    private const MockRole Candidate = MockRole.Candidate;
    private const string NextSession = "0199f4bb-0000-7000-8000-000000000000";

    private static readonly MockPlace Drill = new(4, 1);

    private static readonly (MockEventKind Kind, string Text, MockEvent Event)[] Released =
    [
        (MockEventKind.Started, "", new MockStarted(GradingVersion: "")),
        (MockEventKind.Started, "4", new MockStarted()),
        (MockEventKind.Paused, "", new ClockPaused()),
        (MockEventKind.Paused, "away", new ClockPaused(PauseReason.Absence)),
        (MockEventKind.Paused, "outage", new ClockPaused(PauseReason.Outage)),
        (MockEventKind.Resumed, "", new ClockResumed()),
        (MockEventKind.Resumed, "outage", new ClockResumed(IsAfterOutage: true)),
        (MockEventKind.Ended, "", new MockEnded(Candidate)),
        (MockEventKind.Stage, "2", new StageStarted(2)),
        (MockEventKind.Said, " Is it\nglobal? ", new MessageSent(Candidate, " Is it\nglobal? ")),
        (MockEventKind.Asked, "4.1", new PromptAsked(Drill)),
        (MockEventKind.Answered, "4.1", new PromptAnswered(Drill)),
        (MockEventKind.Predicted, "4.1 One write is lost", new RunPredicted(Drill, "One write is lost")),
        (MockEventKind.Claimed, "fresh?w=2 3 all -", new ClaimTested("fresh", "w=2", 3, IsExhaustive: true, null)),
        (MockEventKind.Claimed, "fresh? 9 some quorum?r=1", new ClaimTested("fresh", "", 9, false, "quorum?r=1")),
        (MockEventKind.Repaired, "4.1 option 1", new FixChosen(Drill, 1)),
        (MockEventKind.Repaired, "4.1 option -1", new FixChosen(Drill, -1)),
        (MockEventKind.Marked, "4.1 met a second key", new PointGraded(Candidate, Drill, true, "a second key")),
        (MockEventKind.Marked, "4.1 missed", new PointGraded(Candidate, Drill, IsMet: false)),
        (MockEventKind.Marked, "4.1 open", new PointGraded(Candidate, Drill, IsMet: null)),
        (MockEventKind.Swapped, NextSession, new RolesSwapped(Candidate, Guid.Parse(NextSession))),
        (MockEventKind.Remarked, "Talk: Your partner's gone.", Remark(CueKind.Talk, "", "Your partner's gone.")),
        (MockEventKind.Remarked, "Point:1.0", Remark(CueKind.Point, "1.0", "")),
        (MockEventKind.Remarked, "Answer:users%2Bsize Many.", Remark(CueKind.Answer, "users+size", "Many.")),
        (MockEventKind.Remarked, "DesignRun:AB12", new DrawingRan("AB12", HasFailed: false, Run: null)),
        (
            MockEventKind.Remarked,
            "DesignRun:AB12%2Bfailed It's overloaded.\n9 > 5\n\nThe cache wasn't used.",
            new DrawingRan("AB12", true, new RecordedRun("It's overloaded.\n9 > 5", "The cache wasn't used."))),
        (MockEventKind.Reviewed, """model {"text":"It\u0027s good."}""", new CritiqueAdded(new Critique("It's good."))),
        (
            MockEventKind.Step,
            """{"type":"option","text":"Fence","isRight":true,"step":"fix-1","seconds":7}""",
            new StepRecorded(new OptionChosen("Fence", IsRight: true) { Step = "fix-1", Seconds = 7 })),
    ];

    [Fact]
    public void Each_event_is_written_and_read_in_the_released_format() => Assert.All(Released, example =>
    {
        var typed = example.Event with { Number = 3, At = PlayedMock.Start };
        var stored = new StoredMockEvent(3, PlayedMock.Start, typed.By, example.Kind, example.Text);

        Assert.Equal(stored, MockEventFormat.Write(typed));
        Assert.Equal(typed, MockEventFormat.Parse(stored));
    });

    [Theory]
    [InlineData(
        typeof(CodeJudged),
        MockEventKind.Judged,
        """{"verdict":"Holds","code":"x = a < 'é'","message":"","line":null,"run":[],"mistake":null,"tried":"2"}""")]
    [InlineData(
        typeof(CodeJudged),
        MockEventKind.Judged,
        """{"verdict":"TooStrict","code":"","message":"No.","line":2,"""
        + """
        "run":[{"line":2,"text":"It waits.","matters":true}],"mistake":"One lock"}
        """)]
    [InlineData(
        typeof(StepsPlanned),
        MockEventKind.Planned,
        """{"mode":"Drills","steps":[{"kind":"Fix","index":1,"timesSeen":0}],"isRepeat":false}""")]
    [InlineData(
        typeof(ResultRecorded),
        MockEventKind.Reviewed,
        """result {"points":5,"outOf":9,"next":[{"kind":"Read","subject":"a/b","why":"c"}],"isPlanned":true,"""
        + """
        "isDrillsOnly":false,"isFirstTries":true,"isRetake":false,"missed":4,"hasAssistant":false,"said":1,
        """
        + """
        "saidOutOf":2,"isRedone":false,"drills":[{"id":"d","topic":"a/b","isRight":true}]}
        """)]
    public void An_event_with_lists_is_written_as_it_was_read(Type type, MockEventKind kind, string text)
    {
        var stored = new StoredMockEvent(3, PlayedMock.Start, Candidate, kind, text);

        var parsed = MockEventFormat.Parse(stored);

        Assert.IsType(type, parsed);
        Assert.Equal(stored, MockEventFormat.Write(parsed));
    }

    [Theory]
    [InlineData(MockEventKind.Stage, "next")]
    [InlineData(MockEventKind.Answered, "3.x")]
    [InlineData(MockEventKind.Claimed, "fresh?w=2 many all -")]
    [InlineData(MockEventKind.Repaired, "4.0 lost-update?style=atomic-increment")]
    [InlineData(MockEventKind.Marked, "met")]
    [InlineData(MockEventKind.Swapped, "next")]
    [InlineData(MockEventKind.Judged, "{}")]
    [InlineData(MockEventKind.Reviewed, "result {")]
    [InlineData(MockEventKind.Reviewed, """pick {"dive":0,"level":-1,"levels":[],"proof":null}""")]
    [InlineData(MockEventKind.Planned, "null")]
    [InlineData(MockEventKind.Step, "")]
    [InlineData(MockEventKind.Step, "{}")]
    [InlineData(MockEventKind.Step, """{"type":"follow-up","step":"dive-1"}""")]
    public void A_text_that_cannot_be_parsed_is_kept_as_it_is(MockEventKind kind, string text)
    {
        var stored = new StoredMockEvent(3, PlayedMock.Start, Candidate, kind, text);

        var parsed = MockEventFormat.Parse(stored);

        Assert.IsType<UnreadableEvent>(parsed);
        Assert.Equal(stored, MockEventFormat.Write(parsed));
    }

    private static RemarkMade Remark(CueKind move, string about, string words) => new(new Cue(move, about), words);
}
