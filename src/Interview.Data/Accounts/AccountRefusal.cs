namespace Interview.Data.Accounts;

/// <summary>The reason why a command on an account was refused.</summary>
public closed record AccountRefusal(string Message) : Refusal(Message)
{
    /// <summary>Another account has the email address.</summary>
    public sealed record EmailTaken() : AccountRefusal("This email address already has an account.");

    /// <summary>The operator would lock themselves out.</summary>
    public sealed record SelfLockout() : AccountRefusal("You can't remove your own access.");

    /// <summary>The account has no email address.</summary>
    public sealed record NoEmail(Guid Account) : AccountRefusal(
        $"The account {Account} has no email address. Create one that does with add-user.");

    /// <summary>The account's email address may be someone else's, so it can't get a role.</summary>
    public sealed record UnconfirmedEmail(string Email) : AccountRefusal(
        $"The address of {Email} isn't confirmed, so anyone could have signed up with it. If its owner tells you "
        + $"that the account is theirs, run confirm-user {Email} first. If not, run delete-user and add-user.");

    /// <summary>An account can't be merged into itself.</summary>
    public sealed record SameAccount() : AccountRefusal("Choose two different accounts.");

    /// <summary>A required sign-in isn't valid.</summary>
    public sealed record NotSignedIn() : AccountRefusal("Your sign-in has ended. Sign in again.");

    /// <summary>The authenticator code isn't a number.</summary>
    public sealed record InvalidCode() : AccountRefusal("Enter only the digits of the code.");

    /// <summary>The authenticator code has already been used.</summary>
    public sealed record CodeAlreadyUsed() : AccountRefusal("This code has already been used. Wait for the next one.");
}
