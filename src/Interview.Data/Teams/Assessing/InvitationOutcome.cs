namespace Interview.Data.Teams.Assessing;

/// <summary>Whether a command on an invitation succeeded, or why it was refused.</summary>
public enum InvitationOutcome
{
    /// <summary>There is no such invitation or link. As the default, it's also what unauthorized callers get.</summary>
    NotFound,

    /// <summary>The change is committed, or was already in effect.</summary>
    Succeeded,

    /// <summary>The team withdrew the invitation.</summary>
    Withdrawn,

    /// <summary>The candidate withdrew by deleting their data.</summary>
    DataDeleted,

    /// <summary>The assessment hasn't opened, or the deadline to start has passed.</summary>
    NotOpen,

    /// <summary>The public link has reached its limit of candidates.</summary>
    Full,

    /// <summary>The candidate hasn't started.</summary>
    NotStarted,

    /// <summary>The candidate has already started.</summary>
    AlreadyStarted,

    /// <summary>The attempt is still running.</summary>
    StillRunning,

    /// <summary>The attempt has ended.</summary>
    AlreadyFinished,

    /// <summary>The team has already advanced or declined the candidate.</summary>
    AlreadyDecided,

    /// <summary>The name or the email address isn't valid.</summary>
    InvalidPerson,

    /// <summary>The number of minutes is out of range, or isn't on offer.</summary>
    InvalidMinutes,

    /// <summary>The deadline is in the past, or outside the assessment's window.</summary>
    InvalidDeadline,
}

/// <summary>The value that a command on an invitation produced, or the reason why it was refused.</summary>
/// <param name="Outcome">Whether it succeeded.</param>
/// <param name="Value">The value, or the default after a refusal.</param>
public readonly record struct InvitationResult<T>(InvitationOutcome Outcome, T? Value)
{
    public bool Succeeded => Outcome == InvitationOutcome.Succeeded;

    public static implicit operator InvitationResult<T>(T value) => new(InvitationOutcome.Succeeded, value);

    public static implicit operator InvitationResult<T>(InvitationOutcome refusal) => new(refusal, default);

    /// <summary>Converts the value, and keeps a refusal as it is.</summary>
    public InvitationResult<TOther> Map<TOther>(Func<T, TOther> convert) =>
        new(Outcome, Succeeded ? convert(Value!) : default);
}
