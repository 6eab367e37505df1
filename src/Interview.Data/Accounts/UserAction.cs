namespace Interview.Data.Accounts;

/// <summary>An administrative action on an account. The member names are persisted.</summary>
public enum UserAction
{
    /// <summary>The account was created on a user's behalf.</summary>
    Add,

    /// <summary>The operator role was granted.</summary>
    MakeOperator,

    /// <summary>The operator role was revoked.</summary>
    RemoveOperator,

    /// <summary>The account was blocked from signing in.</summary>
    Block,

    /// <summary>The account was unblocked.</summary>
    Unblock,

    /// <summary>The account was signed out everywhere.</summary>
    SignOut,

    /// <summary>The account's data was exported.</summary>
    Export,

    /// <summary>The account and all of its data were deleted.</summary>
    Delete,

    /// <summary>A password reset link was created.</summary>
    ResetPassword,

    /// <summary>The account's authenticator app and passkeys were removed.</summary>
    ResetSecondFactor,

    /// <summary>The owner merged another account into this one.</summary>
    Merge,

    /// <summary>Someone with access to the server vouched for the account's email address.</summary>
    ConfirmEmail,
}
