using Interview.Mocks.Conversation;
using Interview.Mocks.Designs;
using Interview.Mocks.Solo;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Sessions;

/// <summary>An entry in a mock interview's event log. <see cref="MockEventFormat"/> has its stored form.</summary>
/// <param name="By">The participant who caused the event.</param>
public closed record MockEvent(MockRole By)
{
    /// <summary>The sequence number, which increases with each change to the interview. Set when it's stored.</summary>
    public int Number { get; init; }

    /// <summary>The time of the event. Set when it's stored.</summary>
    public DateTimeOffset At { get; init; }
}

/// <summary>The clock started.</summary>
/// <param name="GradingVersion">Tells an upgrade step which rules graded the session.</param>
public sealed record MockStarted(string GradingVersion = MockSession.GradingVersion) : MockEvent(MockRole.Interviewer);

public sealed record ClockPaused(PauseReason Reason = PauseReason.Requested) : MockEvent(MockRole.Interviewer);

public sealed record ClockResumed(bool IsAfterOutage = false) : MockEvent(MockRole.Interviewer);

public sealed record MockEnded(MockRole By) : MockEvent(By);

/// <summary>A stage began.</summary>
/// <param name="Stage">Its zero-based index.</param>
public sealed record StageStarted(int Stage) : MockEvent(MockRole.Interviewer);

public sealed record MessageSent(MockRole By, string Text) : MockEvent(By);

/// <summary>The interviewer asked one of the mock's questions.</summary>
public sealed record PromptAsked(MockPlace Place) : MockEvent(MockRole.Interviewer);

/// <summary>The candidate was shown the answer to one of the mock's questions, or an exercise's hint.</summary>
public sealed record PromptAnswered(MockPlace Place) : MockEvent(MockRole.Interviewer);

/// <summary>The candidate said what they expect of a drill's run.</summary>
public sealed record RunPredicted(MockPlace Place, string Words) : MockEvent(MockRole.Candidate);

/// <summary>The app searched for a counterexample to the candidate's claim about their design.</summary>
/// <param name="Design">The settings of the claim's scenario, as a query string.</param>
/// <param name="Tried">The number of runs examined.</param>
/// <param name="Run">The scenario and settings of a run that breaks the claim, or null if none was found.</param>
public sealed record ClaimTested(string ClaimId, string Design, int Tried, bool IsExhaustive, string? Run)
    : MockEvent(MockRole.Candidate);

/// <summary>The candidate chose a fix for a drill.</summary>
/// <param name="Option">The fix's index, or -1 for none of them.</param>
public sealed record FixChosen(MockPlace Place, int Option) : MockEvent(MockRole.Candidate);

/// <summary>A participant graded a rubric point.</summary>
/// <param name="IsMet">Null clears their grade.</param>
/// <param name="Evidence">The candidate's words that support the grade. May be empty.</param>
public sealed record PointGraded(MockRole By, MockPlace Place, bool? IsMet, string Evidence = "") : MockEvent(By);

/// <summary>A participant created the next session, in which the roles are swapped.</summary>
public sealed record RolesSwapped(MockRole By, Guid NextSession) : MockEvent(By);

public sealed record CodeJudged(CodingAttempt Attempt) : MockEvent(MockRole.Candidate);

/// <summary>The interviewer used a line of the script.</summary>
/// <param name="Words">Empty if the line was skipped, or only said aloud.</param>
public sealed record RemarkMade(Cue Cue, string Words = "") : MockEvent(MockRole.Interviewer);

/// <summary>The candidate ran their drawing in the room. The result is shown as the interviewer's line.</summary>
/// <param name="Hash">Identifies the drawing.</param>
/// <param name="Run">Null if the result is the same as the last one.</param>
public sealed record DrawingRan(string Hash, bool HasFailed, RecordedRun? Run) : MockEvent(MockRole.Interviewer);

/// <summary>An ended solo mock got its result. The latest one counts.</summary>
public sealed record ResultRecorded(MockResult Result) : MockEvent(MockRole.Interviewer);

/// <summary>The candidate added an AI's critique to an ended session. The latest one counts.</summary>
public sealed record CritiqueAdded(Critique Critique) : MockEvent(MockRole.Candidate);

/// <summary>A solo mock's steps were chosen.</summary>
public sealed record StepsPlanned(SoloPlan Plan) : MockEvent(MockRole.Interviewer);

/// <summary>Something happened in one of a solo mock's steps.</summary>
public sealed record StepRecorded(StepEvent Event) : MockEvent(MockRole.Candidate);

/// <summary>A stored event whose text can't be parsed. Pages ignore it, and downloads keep it.</summary>
public sealed record UnreadableEvent(MockRole By, MockEventKind Kind, string Text) : MockEvent(By);

public enum PauseReason
{
    /// <summary>The interviewer pressed the button.</summary>
    Requested,

    /// <summary>A matched partner left the room.</summary>
    Absence,

    /// <summary>The site was down.</summary>
    Outage,
}
