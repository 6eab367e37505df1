namespace Interview.Data.Teams.Members;

/// <summary>Lets those join who sign in with an address of a company.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Company">Where they sign in, and with which address.</param>
/// <param name="Role">What they become.</param>
public sealed record JoinRule(Guid Id, CompanySignIn Company, TeamRole Role);

/// <summary>A sign-in at a provider that has verified an address.</summary>
/// <param name="Provider">The name of the provider in the settings.</param>
/// <param name="Domain">The domain of the address, in ASCII and lower case.</param>
public sealed record CompanySignIn(string Provider, string Domain);
