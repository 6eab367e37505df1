using System.Collections.Immutable;
using Interview.Mocks.Reports;

namespace Interview.Mocks.Sessions;

/// <summary>A scheduled, running, or finished mock interview, as visible to one participant.</summary>
/// <param name="Mock">The slug of the mock interview in the bank.</param>
/// <param name="Level">The level that the candidate rehearses for.</param>
/// <param name="Minutes">How long it lasts.</param>
/// <param name="Role">The viewer's role.</param>
/// <param name="InviteKey">The key in the partner's invitation link, or null for a solo interview.</param>
/// <param name="HasPartner">Whether a partner has joined, and hasn't left.</param>
/// <param name="ScheduledFor">The scheduled start time, if any.</param>
/// <param name="CreatedAt">When it was set up.</param>
/// <param name="ShareKey">The key in the report's share link, or null if it isn't shared.</param>
/// <param name="Events">The event log, in order.</param>
public sealed record MockSession(
    Guid Id,
    string Mock,
    InterviewLevel Level,
    int Minutes,
    MockRole Role,
    string? InviteKey,
    bool HasPartner,
    DateTimeOffset? ScheduledFor,
    DateTimeOffset CreatedAt,
    string? ShareKey,
    ImmutableArray<MockEvent> Events)
{
    /// <summary>Stored with a session's start, so that an upgrade step can tell which rules graded it.</summary>
    public const string GradingVersion = "4";

    /// <summary>The text of the mock or exercise when the clock started; null until then.</summary>
    public string? Snapshot { get; init; }

    /// <summary>The report, if it's stored as text. Such a session has ended, and can't be changed.</summary>
    public FrozenReport? FrozenReport { get; init; }

    /// <summary>The candidate's other sessions of this mock. Loaded only while a solo mock is in progress.</summary>
    public ImmutableArray<OtherSession> OtherSessions { get; init; } = [];

    /// <summary>The drills from the candidate's short mocks, loaded with the other sessions.</summary>
    public ImmutableArray<SeenDrill> SeenDrills { get; init; } = [];

    /// <summary>The ID of the partner match that this session belongs to, if any.</summary>
    public Guid? Match { get; init; }

    /// <summary>Whether the viewer created this session by swapping roles, and their partner hasn't come yet.</summary>
    public bool AwaitsSwappedPartner { get; init; }

    /// <summary>Whether the person may read the report, which has the rubric and the model answers.</summary>
    public bool ShowsReport => (IsAlone && !HasSteps) || Role == MockRole.Interviewer || IsEnded;

    /// <summary>Whether this is a session without a partner.</summary>
    public bool IsAlone => InviteKey is null;

    /// <summary>Whether the partner comes by an invitation link, not from a match.</summary>
    public bool IsWithFriend => !IsAlone && Match is null;

    /// <summary>
    /// Whether it's taken in steps. A timed exercise isn't, and one whose partner left isn't until its candidate goes
    /// on.
    /// </summary>
    public bool HasSteps => FrozenReport is null && Events.Any(mockEvent => mockEvent is StepsPlanned);

    /// <summary>Whether the interview has ended.</summary>
    public bool IsEnded => Events.Any(mockEvent => mockEvent is MockEnded);

    /// <summary>Whether the clock was started.</summary>
    public bool IsStarted => Events.Any(mockEvent => mockEvent is MockStarted);

    /// <summary>
    /// Whether the viewer may see the task, which is hidden from the candidate until the clock starts.
    /// </summary>
    public bool KnowsTask => IsStarted || Role == MockRole.Interviewer;

    /// <summary>Whether the clock is paused.</summary>
    public bool IsPaused => Events.LastOrDefault(mockEvent => mockEvent is ClockPaused or ClockResumed) is ClockPaused;

    /// <summary>The stage that the interview is in, from 0.</summary>
    public int Stage => Events.OfType<StageStarted>().LastOrDefault()?.Stage ?? 0;

    /// <summary>The ID of the follow-up interview with swapped roles, if any.</summary>
    public Guid? NextSession => LastSwap?.NextSession;

    /// <summary>Whether it was the viewer's partner who created <see cref="NextSession"/>.</summary>
    public bool HasPartnerSwapped => LastSwap is { } swapped && swapped.By != Role;

    private RolesSwapped? LastSwap => Events.OfType<RolesSwapped>().LastOrDefault();

    /// <summary>Determines whether the interviewer has asked one of the mock's questions.</summary>
    public bool WasAsked(MockPlace place) => Events.OfType<PromptAsked>().Any(asked => asked.Place == place);

    /// <summary>Determines whether the candidate was shown the answer to one of the mock's questions.</summary>
    public bool WasAnswered(MockPlace place) => Events.OfType<PromptAnswered>().Any(shown => shown.Place == place);
}
