using System.Collections.Immutable;
using Interview.Web.Accounts.Providers;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Accounts.Access;

/// <summary>Who may create an account: <c>Site:SignUp</c>. Operators can add anyone.</summary>
internal sealed class SignUpRule
{
    private const string Key = "Site:SignUp";
    private const string Open = "open";
    private const string Company = "company";
    private const string Closed = "closed";

    private static readonly char[] Separators = [',', ';', ' '];

    private readonly ImmutableArray<string> _words;
    private readonly ImmutableArray<string> _domains;
    private readonly ImmutableArray<ProviderSettings> _providers;
    private readonly bool _sendsEmails;

    private SignUpRule(ImmutableArray<string> words, ImmutableArray<ProviderSettings> providers, bool sendsEmails)
    {
        _words = words;
        _providers = providers;
        _sendsEmails = sendsEmails;
        _domains = [.. words.Where(IsDomain)];
    }

    /// <summary>Whether anyone can sign up.</summary>
    public bool IsOpen => _words is [Open];

    /// <summary>Whether sign-up is disabled.</summary>
    public bool IsClosed => _words is [Closed];

    /// <summary>Whether sign-up requires the company's OpenID Connect provider.</summary>
    public bool NeedsCompany => _words.Contains(Company, StringComparer.Ordinal);

    /// <summary>Whether users can sign up with a password. Domain restrictions require email confirmation.</summary>
    public bool AllowsPasswords => IsOpen || (!IsClosed && !NeedsCompany && _sendsEmails);

    /// <summary>The providers by which people can sign up. Only OpenID Connect verifies an address.</summary>
    public IEnumerable<string> Providers => _providers
        .Where(provider => IsOpen || (!IsClosed && provider.Authority is not null)).Select(provider => provider.Name);

    /// <summary>Which addresses are allowed, as a sentence; null if all are.</summary>
    public string? DomainHint =>
        _domains.IsEmpty ? null : $"Use an email address that ends in {string.Join(" or ", _domains)}.";

    /// <summary>Reads the setting.</summary>
    /// <param name="sendsEmails">Whether the site can confirm an address.</param>
    /// <exception cref="SettingException">It's invalid, or doesn't fit the other settings.</exception>
    public static SignUpRule Read(IConfiguration configuration, bool sendsEmails)
    {
        var text = string.IsNullOrWhiteSpace(configuration[Key]) ? Open : configuration[Key]!;
        var rule = new SignUpRule(
            [.. text.ToLowerInvariant().Split(Separators, StringSplitOptions.RemoveEmptyEntries)],
            ProviderSettings.ReadAll(configuration),
            sendsEmails);
        if (rule.Validate() is { } fault)
        {
            throw new SettingException($"{Key} is \"{text}\"; {fault}");
        }

        return rule;
    }

    /// <summary>Determines whether an email address has an allowed domain. Subdomains don't match.</summary>
    public bool Allows(string? email)
    {
        if (_domains.IsEmpty)
        {
            return true;
        }

        if (email is null)
        {
            return false;
        }

        var atSign = email.LastIndexOf('@');
        return atSign > 0 && _domains.Contains(email[atSign..].ToLowerInvariant(), StringComparer.Ordinal);
    }

    /// <summary>Determines whether a user can sign up through an identity provider.</summary>
    /// <param name="provider">The provider's name in the settings.</param>
    /// <param name="email">The email address that the provider verified, or null.</param>
    public bool Allows(string provider, string? email) =>
        Providers.Contains(provider, StringComparer.Ordinal) && Allows(email);

    /// <inheritdoc/>
    public override string ToString() => string.Join(", ", _words);

    private static bool IsDomain(string word) =>
        word is ['@', .. var host] && Uri.CheckHostName(host) == UriHostNameType.Dns;

    private string? Validate()
    {
        if (IsOpen || IsClosed)
        {
            return null;
        }

        if (_words.IsEmpty || !_words.All(word => word == Company || IsDomain(word)))
        {
            return "it can be open, closed, company, or domains such as @corp.example.";
        }

        if (!AllowsPasswords && !Providers.Any())
        {
            return NeedsCompany
                ? "that needs a provider with OpenID Connect: set Providers:NAME:Authority."
                : "to confirm email addresses, that needs Mail:Host, or a provider with OpenID Connect.";
        }

        if (_domains.IsEmpty && _providers.Any(provider => provider.Authority?.Host == "accounts.google.com"))
        {
            return "anyone can sign in with Google, so add your domain: company, @corp.example.";
        }

        return null;
    }
}
