namespace Interview.Mocks.Sessions;

/// <summary>The kind of a <see cref="StoredMockEvent"/>. The member names are persisted.</summary>
public enum MockEventKind
{
    Started,
    Paused,
    Resumed,
    Ended,
    Stage,
    Said,
    Asked,
    Answered,
    Predicted,
    Claimed,
    Repaired,
    Marked,
    Swapped,
    Judged,
    Remarked,
    Reviewed,
    Planned,
    Step,
}
