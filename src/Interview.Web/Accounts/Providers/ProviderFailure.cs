namespace Interview.Web.Accounts.Providers;

/// <summary>A failed sign-in with an identity provider.</summary>
/// <param name="Provider">The provider's name in the settings.</param>
/// <param name="Reason">One line without secrets. It can quote the provider, so never render it as markup.</param>
/// <param name="At">When it failed.</param>
internal sealed record ProviderFailure(string Provider, string Reason, DateTimeOffset At);
