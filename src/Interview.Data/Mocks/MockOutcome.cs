namespace Interview.Data.Mocks;

/// <summary>The outcome of a command on a mock interview.</summary>
public enum MockOutcome
{
    /// <summary>The command succeeded.</summary>
    Succeeded,

    /// <summary>The user has no such interview or document version.</summary>
    NotFound,

    /// <summary>The user is a participant, but their role doesn't allow this.</summary>
    WrongRole,

    /// <summary>The interview's state doesn't allow this. For example, it hasn't started.</summary>
    WrongState,

    /// <summary>The event is allowed only during the interview, which has ended.</summary>
    Ended,

    /// <summary>The interview has only one participant.</summary>
    NoPartner,

    /// <summary>An event's text is blank, too long, or malformed.</summary>
    InvalidText,

    /// <summary>The text exceeds <see cref="MockDocuments.MaxLength"/>.</summary>
    DocumentTooLong,

    /// <summary>The interview has reached its event limit.</summary>
    TooManyEvents,
}

/// <summary>The outcome of a command that produces a value.</summary>
/// <param name="Value">The value, or null if the command was refused.</param>
public sealed record MockCommandResult<T>(MockOutcome Outcome, T? Value = default);
