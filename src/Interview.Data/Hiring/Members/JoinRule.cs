namespace Interview.Data.Hiring.Members;

/// <summary>A rule that grants team membership to users who sign in with a company email address.</summary>
/// <param name="Company">The sign-in provider and email domain to match.</param>
/// <param name="Role">The role that the new member gets.</param>
public sealed record JoinRule(Guid Id, CompanySignIn Company, TeamRole Role);

/// <summary>A sign-in provider and an email domain that it has verified.</summary>
/// <param name="Provider">The name of the provider in the settings.</param>
/// <param name="Domain">The domain of the address, in ASCII and lower case.</param>
public sealed record CompanySignIn(string Provider, string Domain);
