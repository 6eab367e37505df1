using System.Collections.Immutable;

namespace Interview.Mocks.Rounds;

/// <summary>A mock interview that is held, was held or will be, as one of its two people may see it.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Mock">The slug of the mock interview in the bank.</param>
/// <param name="Level">The level that the candidate rehearses for.</param>
/// <param name="Minutes">How long it lasts.</param>
/// <param name="Role">Who the person is that sees it.</param>
/// <param name="InviteKey">What a partner's link names; null for an interview alone.</param>
/// <param name="HasPartner">Whether a partner has joined, and hasn't left.</param>
/// <param name="ScheduledFor">When it is to be held, where that was agreed.</param>
/// <param name="CreatedAt">When it was set up.</param>
/// <param name="ShareKey">What a link to the report names; null where there is none.</param>
/// <param name="Events">What happened, in order.</param>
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
    /// <summary>Names the rules that new rounds are graded by, so that a later release can keep them.</summary>
    public const string GradingVersion = "2";

    /// <summary>The text of the mock or exercise when the clock started; null until then.</summary>
    public string? Snapshot { get; init; }

    /// <summary>The hiring team that holds it; null for a rehearsal.</summary>
    public MockHost? Host { get; init; }

    /// <summary>The match that it's a round of; null unless the app found the partner.</summary>
    public Guid? Match { get; init; }

    /// <summary>Whether it is held for a hiring team.</summary>
    public bool IsAssessed => Host is not null;

    /// <summary>Whether the person is a hiring team's candidate, who gets no marks, rubric, or model answers.</summary>
    public bool IsApplicant => IsAssessed && Role == MockRole.Candidate;

    /// <summary>Whether the person may read the report, which has the rubric and the model answers.</summary>
    public bool ShowsReport => IsAlone || Role == MockRole.Interviewer || (IsEnded && !IsApplicant);

    /// <summary>Whether the app asks the questions.</summary>
    public bool IsAlone => InviteKey is null;

    /// <summary>Whether it is over.</summary>
    public bool IsEnded => Has(MockEventKind.Ended);

    /// <summary>Whether the clock was started.</summary>
    public bool IsStarted => Has(MockEventKind.Started);

    /// <summary>Whether the person may know the task: a candidate hears it when the clock starts.</summary>
    public bool KnowsTask => IsStarted || Role == MockRole.Interviewer;

    /// <summary>Whether the clock stands still for a while.</summary>
    public bool IsPaused => Events.LastOrDefault(
        mockEvent => mockEvent.Kind is MockEventKind.Paused or MockEventKind.Resumed)
        is { Kind: MockEventKind.Paused };

    /// <summary>The stage that the interview is in, from 0.</summary>
    public int Stage => Events.LastOrDefault(mockEvent => mockEvent.Kind == MockEventKind.Stage)?.Stage ?? 0;

    /// <summary>The interview in which the two have swapped their roles; null where there is none.</summary>
    public Guid? NextRound => Events.LastOrDefault(mockEvent => mockEvent.Kind == MockEventKind.Swapped) is { } swapped
        ? Guid.Parse(swapped.Text)
        : null;

    /// <summary>Whether a question of the file was asked or answered.</summary>
    public bool Has(MockEventKind kind, MockPlace place) =>
        Events.Any(mockEvent => mockEvent.Kind == kind && mockEvent.Text == $"{place}");

    private bool Has(MockEventKind kind) => Events.Any(mockEvent => mockEvent.Kind == kind);
}
