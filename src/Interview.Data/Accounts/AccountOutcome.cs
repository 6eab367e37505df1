namespace Interview.Data.Accounts;

/// <summary>The outcome of a command on an account.</summary>
public enum AccountOutcome
{
    /// <summary>The command succeeded.</summary>
    Succeeded,

    /// <summary>There's no such account.</summary>
    NotFound,

    /// <summary>The operator would lock themselves out.</summary>
    SelfLockout,

    /// <summary>The account has no email address.</summary>
    NoEmail,

    /// <summary>The account's email address may be someone else's, so it can't get a role.</summary>
    UnconfirmedEmail,

    /// <summary>An account can't be merged into itself.</summary>
    SameAccount,

    /// <summary>A required sign-in isn't valid.</summary>
    NotSignedIn,

    /// <summary>The authenticator code isn't a number.</summary>
    InvalidCode,

    /// <summary>The authenticator code has already been used.</summary>
    CodeAlreadyUsed,
}
