namespace Interview.Web.Accounts.Providers;

/// <summary>The next step after an identity provider authenticates a user.</summary>
internal enum ProviderStep
{
    /// <summary>The provider's response has expired.</summary>
    Expired,

    /// <summary>The user signs in to the linked account.</summary>
    SignIn,

    /// <summary>The login is linked to an account other than the signed-in account.</summary>
    BelongsToAnother,

    /// <summary>The user is signed in and can link the login.</summary>
    Connect,

    /// <summary>An account already has the verified email address. The user must sign in to it first.</summary>
    Taken,

    /// <summary>An account has the email address but hasn't confirmed it, so it may be someone else's.</summary>
    Claimed,

    /// <summary>The user can create an account.</summary>
    Create,

    /// <summary>The user has no account and isn't allowed to create one.</summary>
    Refused,
}
