namespace Interview.Data.Accounts;

/// <summary>What can be done to an account. The names are stored.</summary>
public enum UserAct
{
    /// <summary>It was created for someone.</summary>
    Add,

    /// <summary>It became an operator.</summary>
    MakeOperator,

    /// <summary>It stopped being an operator.</summary>
    RemoveOperator,

    /// <summary>It can't sign in anymore.</summary>
    Block,

    /// <summary>It can sign in again.</summary>
    Unblock,

    /// <summary>It was signed out everywhere.</summary>
    SignOut,

    /// <summary>Its data was downloaded.</summary>
    Export,

    /// <summary>It was deleted with all of its data.</summary>
    Delete,

    /// <summary>A link to choose a new password was made for it.</summary>
    ResetPassword,

    /// <summary>It lost its authenticator app and its passkeys.</summary>
    ResetSecondFactor,

    /// <summary>Its owner merged another account into it.</summary>
    Merge,
}
